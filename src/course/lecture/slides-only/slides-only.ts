/** Makes the students' copy of a PDF: some of its pages, without the half that holds speaker notes. Cropping alone would leave their text in the file. */
import { pageText } from '../page-text.ts';
import type { DeckPage } from '../pages.ts';
import type { PdfPage } from '../pdf-page.ts';
import { halfOf } from '../second-screen.ts';
import { copySlides } from './copy-slides.ts';

/** Reads every page with pdf.js. It may take over the bytes. */
export type PdfReader = (bytes: Uint8Array) => Promise<readonly PdfPage[]>;

const withoutSpaces = (text: string): string => text.replace(/\s/g, '');

const textOn = ({ pieces }: PdfPage): string => withoutSpaces(pageText(pieces).text);

export interface KeptPage {
  /** From 1. */
  readonly number: number;
  /** As it was read from the original. */
  readonly page: DeckPage;
  readonly keepsNotes?: boolean;
}

/**
 * Undefined if the pages cannot be copied, or their notes not separated. A second reader checks the result, so a file of an
 * unforeseen structure is refused, and not passed on with its notes or with gaps in its slides.
 */
export async function slidesOnly(
  bytes: Uint8Array,
  kept: readonly KeptPage[],
  read: PdfReader,
): Promise<Uint8Array<ArrayBuffer> | undefined> {
  const sides = new Map(
    kept.map(({ number, page, keepsNotes }) => [number, keepsNotes ? undefined : page.notes?.side]),
  );
  const copied = await copySlides(bytes, sides).catch(() => undefined);
  if (!copied) return undefined;
  const after = await read(copied.uncropped.slice());
  function isFaithful({ page: { text, notes }, keepsNotes }: KeptPage, i: number): boolean {
    const copy = after[i]!;
    if (notes && keepsNotes) return textOn(halfOf(copy, notes.side)) !== '' || notes.text.trim() === '';
    return (!notes || textOn(halfOf(copy, notes.side)) === '') && textOn(copy) === withoutSpaces(text);
  }
  return after.length === kept.length && kept.every(isFaithful) ? new Uint8Array(copied.cropped) : undefined;
}
