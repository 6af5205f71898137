/** Items that show a page of the lecturer's own deck: a PDF, or an image, which is a deck of one page. */
import * as v from 'valibot';
import type { Lecture, LectureItem } from './lecture.ts';

export const DECK_LIMITS = {
  /** For all the decks of one lecture together: 100 MiB, so that “100 MB” fits however it is counted. */
  bytes: 100 * 2 ** 20,
  /** In one PDF. It leaves room for steps within the limit on items. */
  pages: 400,
} as const;

export const SIDES = ['right', 'left', 'bottom', 'top'] as const;
export type PageSide = (typeof SIDES)[number];

export const pageSchema = v.object({
  /** Its most prominent line, or empty. */
  title: v.string(),
  /** Its lines of text, in the order of the file. */
  text: v.string(),
  /** Width divided by height. */
  aspect: v.number(),
  /** Present if one half of the page holds speaker notes. The other fields then describe the other half. */
  notes: v.optional(v.object({ side: v.picklist(SIDES), text: v.string() })),
});
export type DeckPage = Readonly<v.InferOutput<typeof pageSchema>>;

export const hasNotes = (pages: readonly DeckPage[]): boolean => pages.some(({ notes }) => notes);

/** A deck's file name, and a page number from 1. An item's target is `deck/number`. */
export interface PagePlace {
  readonly deck: string;
  readonly number: number;
}

export const pageTarget = ({ deck, number }: PagePlace): string => `${deck}/${number}`;

/** Without a number, a target means the first page. */
export function pagePlace(target: string): PagePlace {
  const [, deck = target, number = '1'] = /^(.*)\/(\d+)$/.exec(target) ?? [];
  return { deck, number: Number(number) };
}

export const isPdfName = (deck: string): boolean => /\.pdf$/i.test(deck);

export const isPageOf = ({ kind, target }: LectureItem, deck: string): boolean =>
  kind === 'page' && pagePlace(target).deck === deck;

/** The names of the decks that a lecture shows. */
export const decksUsedBy = ({ items }: Pick<Lecture, 'items'>): readonly string[] => [
  ...new Set(items.filter(({ kind }) => kind === 'page').map(({ target }) => pagePlace(target).deck)),
];

/** The name of a deck without the part that identifies its content. */
export const deckLabel = (deck: string): string => deck.replace(/-[\da-f]{14}(?=\.\w+$)/, '');

/** An item for a page. Its id stays when the deck is replaced, so it names no deck. */
export const pageItem = (place: PagePlace, { title }: DeckPage): LectureItem => ({
  id: `page-${place.number}`,
  kind: 'page',
  target: pageTarget(place),
  title,
  text: '',
  notes: '',
});
