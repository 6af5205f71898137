/** Finds which page of a revised deck corresponds to each page of the old one. */
import type { DeckPage } from './pages.ts';
import { pairUp } from './pair-up.ts';

export interface ComparedPage extends Pick<DeckPage, 'title' | 'text'> {
  /** The brightness of the cells of a coarse grid over the page. Needed only where words do not decide. */
  readonly picture?: ArrayLike<number> | undefined;
}

/** Pages that are less similar than this are different pages. */
const THRESHOLD = 0.45;

/** Page numbers and dates change without the page changing, so only words with letters count. */
const wordsOf = ({ text }: ComparedPage): ReadonlySet<string> =>
  new Set(text.toLowerCase().match(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}]|[\p{L}\d]*\p{L}[\p{L}\d]*/gu));

/** Each page's words, without those of headers and footers, which most pages have. */
function contentWords(pages: readonly ComparedPage[]): readonly ReadonlySet<string>[] {
  const all = pages.map(wordsOf);
  const counts = countsIn(all);
  const isRunning = (word: string): boolean => pages.length >= 5 && counts.get(word)! > 0.8 * pages.length;
  return all.map((words) => new Set([...words].filter((word) => !isRunning(word))));
}

function countsIn(sets: readonly ReadonlySet<string>[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const set of sets) for (const word of set) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}

/** Whether each page's words fail to identify it: pictures, and the frames of an animation. */
function ambiguous(pages: readonly ReadonlySet<string>[]): readonly boolean[] {
  const keys = pages.map((words) => (words.size < 3 ? '' : [...words].sort().join()));
  return keys.map((key) => key === '' || keys.indexOf(key) !== keys.lastIndexOf(key));
}

/** The indexes of the pages that their words do not identify, or that resemble such a page of the other deck. */
export function pagesNeedingPictures(
  pages: readonly ComparedPage[],
  otherDeck: readonly ComparedPage[],
): readonly number[] {
  const [own, others] = [contentWords(pages), contentWords(otherDeck)];
  const [isOwnAmbiguous, isOtherAmbiguous] = [ambiguous(own), ambiguous(others)];
  const resemble = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean =>
    2 * [...a].filter((word) => b.has(word)).length > THRESHOLD * (a.size + b.size);
  const doubtful = others.filter((_, j) => isOtherAmbiguous[j]);
  return own.flatMap((words, i) =>
    isOwnAmbiguous[i] || doubtful.some((other) => resemble(words, other)) ? [i] : [],
  );
}

/** From 0 to 1: how much of what stands out from the background is the same. */
function pictureSimilarity(a: ArrayLike<number>, b: ArrayLike<number>): number {
  const background = Array.from(a).sort((x, y) => x - y)[a.length >> 1]!;
  let [difference, ink] = [0, 0];
  for (let i = 0; i < a.length; i++) {
    difference += Math.abs(a[i]! - b[i]!);
    ink += Math.max(Math.abs(a[i]! - background), Math.abs(b[i]! - background));
  }
  return Math.max(0, 1 - difference / (ink + 1));
}

/** For each old page, the index of its new page, if it has one. No new page is used twice. */
export function matchPages(
  before: readonly ComparedPage[],
  after: readonly ComparedPage[],
): readonly (number | undefined)[] {
  const [olds, news] = [contentWords(before), contentWords(after)];
  const counts = countsIn([...olds, ...news]);
  const weight = (word: string): number => Math.log(1 + (before.length + after.length) / counts.get(word)!);
  const total = (words: ReadonlySet<string>): number =>
    [...words].reduce((sum, word) => sum + weight(word), 0);
  const [oldTotals, newTotals] = [olds.map(total), news.map(total)];
  const titles = countsIn([...before, ...after].map(({ title }) => new Set([title])));

  function similarity(i: number, j: number): number {
    const [a, b] = [before[i]!, after[j]!];
    const looks = a.picture && b.picture ? pictureSimilarity(a.picture, b.picture) : undefined;
    const hasSameTitle = a.title !== '' && a.title === b.title;
    if (olds[i]!.size + news[j]!.size === 0) return (looks ?? 0) ** 2;
    let shared = 0;
    for (const word of olds[i]!) if (news[j]!.has(word)) shared += weight(word);
    const words = (2 * shared) / (oldTotals[i]! + newTotals[j]!);
    // A title that occurs once in each deck survives a rewritten body.
    const byText = hasSameTitle && titles.get(a.title) === 2 ? 0.5 + words / 2 : words;
    return byText - 0.1 * (1 - (looks ?? 1));
  }

  return pairUp(
    before.map((_, i) => after.map((_page, j) => similarity(i, j))),
    THRESHOLD,
  );
}
