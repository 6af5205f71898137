/** Reads the pages of a deck as its audience does: overlays and continuations are one slide, and footers do not count. */
import type { DeckPage } from '../../../../course/lecture/pages.ts';
import { stemOf, wordsOf } from '../../../search/tokens.ts';

export type PageText = Pick<DeckPage, 'title' | 'text'>;

/** Its texts are in the form of `phraseOf`. */
export interface Slide extends PageText {
  /** The index of its last page. */
  readonly last: number;
}

/** Stems between spaces, so that `includes` finds a phrase in any inflection, and only as whole words. */
export const phraseOf = (text: string): string => ` ${wordsOf(text).map(stemOf).join(' ')} `;

const CONTINUED = /[\s,(]+(cont(['’]?d|inued)?\.?|\d+ ?\/ ?\d+|(?<=\()\d+)\)?$/i;

/** Without the lines that most slides repeat, such as the name of the course. */
function withoutRunningLines(slides: readonly Slide[]): readonly Slide[] {
  const keyOf = (line: string): string => line.replace(/[\d\s/]+/g, '');
  const counts = new Map<string, number>();
  for (const { text } of slides)
    for (const key of new Set(text.split('\n').map(keyOf))) counts.set(key, (counts.get(key) ?? 0) + 1);
  const isOwn = (line: string): boolean => counts.get(keyOf(line))! <= Math.max(3, slides.length / 2);
  return slides.map((slide) => ({ ...slide, text: slide.text.split('\n').filter(isOwn).join('\n') }));
}

export function slidesOf(pages: readonly PageText[]): readonly Slide[] {
  const slides: Slide[] = [];
  for (const [last, page] of pages.entries()) {
    const title = page.title.replace(CONTINUED, '');
    const before = slides.at(-1);
    const continues = before?.title === title && (title !== '' || page.text.includes(pages[last - 1]!.text));
    slides.push({ title, last, text: `${continues ? slides.pop()!.text : ''}\n${page.text}` });
  }
  return withoutRunningLines(slides).map(({ title, text, last }) => ({
    title: phraseOf(title),
    text: phraseOf(text),
    last,
  }));
}
