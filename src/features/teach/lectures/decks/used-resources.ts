/** Finds the character maps and fonts that some PDFs need on any computer. */
import { deckLabel, isPdfName } from '../../../../course/lecture/pages.ts';
import type { Deck } from './deck.ts';
import { loadResource, MissingResource, type ResourceLoader } from './pdf-resources.ts';

/** Rejects with a message for the user. */
export async function resourcesUsedBy(decks: readonly Deck[]): Promise<ReadonlyMap<string, Uint8Array>> {
  const used = new Map<string, Uint8Array>();
  const load: ResourceLoader = async (name) => {
    const bytes = await loadResource(name);
    if (bytes) used.set(name, bytes.slice());
    return bytes;
  };
  for (const { name, file } of decks.filter((deck) => isPdfName(deck.name))) {
    const { openPdf } = await import('./pdf.ts');
    const pdf = await openPdf(new Uint8Array(await file.arrayBuffer()), { load, useSystemFonts: false });
    try {
      await Promise.all(Array.from({ length: pdf.pageCount }, (_, i) => pdf.readPage(i + 1)));
    } catch (error) {
      if (!(error instanceof MissingResource)) throw error;
      throw new Error(`${deckLabel(name)} cannot be exported yet. ${error.message}`, { cause: error });
    } finally {
      pdf.close();
    }
  }
  return used;
}
