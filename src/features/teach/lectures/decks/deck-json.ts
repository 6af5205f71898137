/** Converts a deck to and from its JSON form. */
import { fromBase64, toBase64 } from '../../../../course/encoding/base64.ts';
import type { EncodedDeck } from '../../../../course/lecture/encoded-deck.ts';
import { blobOf, type Deck } from './deck.ts';

/** A multiple of three, so that the pieces join. The page can respond between two. */
const PIECE = 3 << 19;

export async function encodedDeck({ name, file, pages }: Deck): Promise<EncodedDeck> {
  const copy = await blobOf(file);
  let base64 = '';
  for (let at = 0; at < copy.size; at += PIECE)
    base64 += toBase64(new Uint8Array(await copy.slice(at, at + PIECE).arrayBuffer()));
  return { name, type: file.type, pages, base64 };
}

/** Throws if the data is damaged. */
export const decodedDeck = ({ name, type, pages, base64 }: EncodedDeck): Deck => ({
  name,
  file: new Blob([fromBase64(base64)], { type }),
  pages,
});
