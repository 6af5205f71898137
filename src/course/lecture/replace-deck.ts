/** Replaces a lecture's PDF with a revised one. What the lecturer added stays with its page. */
import { freeId, type Lecture, type LectureItem } from './lecture.ts';
import { type DeckPage, isPageOf, pageItem, pagePlace, pageTarget } from './pages.ts';

interface NamedPages {
  readonly name: string;
  readonly pages: readonly DeckPage[];
}

/** A page that the new deck lacks, although the lecturer had added something to it. */
export interface Unplaced {
  readonly number: number;
  readonly title: string;
  /** The items that followed it, after the slide that now holds its notes and question, if it had any. */
  readonly items: readonly LectureItem[];
}

export interface Replacement {
  readonly lecture: Lecture;
  readonly kept: number;
  /** The numbers of the new pages in the new deck, and of those that are gone in the old one. */
  readonly added: readonly number[];
  readonly removed: readonly number[];
  readonly unplaced: readonly Unplaced[];
}

/** A page and the items that follow it. `index` is that of the page in the new deck. */
interface Group {
  readonly index: number;
  readonly items: LectureItem[];
}

/** `matches` gives the new index of each old page. Pages that the lecturer had removed stay out. */
export function replaceDeck(
  lecture: Lecture,
  before: NamedPages,
  after: NamedPages,
  matches: readonly (number | undefined)[],
): Replacement {
  const opening: Group = { index: -1, items: [] };
  const groups = [opening];
  const gone: (Unplaced & { readonly items: LectureItem[] })[] = [];
  let orphans: LectureItem[] | undefined;
  for (const item of lecture.items) {
    if (!isPageOf(item, before.name)) {
      groups.at(-1)!.items.push(item);
      orphans?.push(item);
      continue;
    }
    const { number } = pagePlace(item.target);
    const index = matches[number - 1];
    if (index === undefined) {
      const hasAdditions = `${item.text}${item.notes}`.trim() !== '';
      orphans = hasAdditions ? [{ ...item, kind: 'slide', target: '' }] : [];
      groups.at(-1)!.items.push(...orphans);
      gone.push({ number, title: item.title, items: orphans });
      continue;
    }
    orphans = undefined;
    const title = item.title === before.pages[number - 1]!.title ? after.pages[index]!.title : item.title;
    groups.push({
      index,
      items: [{ ...item, title, target: pageTarget({ deck: after.name, number: index + 1 }) }],
    });
  }
  const kept = groups.length - 1;

  // If the lecturer has rearranged the pages here, that order wins over the new deck's.
  const numbers = lecture.items
    .filter((item) => isPageOf(item, before.name))
    .map(({ target }) => pagePlace(target).number);
  if (numbers.every((number, i) => number >= (numbers[i - 1] ?? 0))) groups.sort((a, b) => a.index - b.index);

  const taken = new Set(lecture.items.map(({ id }) => id));
  for (const [index, page] of after.pages.entries()) {
    if (matches.includes(index)) continue;
    const item = pageItem({ deck: after.name, number: index + 1 }, page);
    const id = freeId(item.id, taken);
    taken.add(id);
    const previous = Math.max(...groups.map((group) => group.index).filter((other) => other < index));
    groups.splice(groups.findLastIndex((group) => group.index === previous) + 1, 0, {
      index,
      items: [{ ...item, id }],
    });
  }
  return {
    lecture: { ...lecture, items: groups.flatMap(({ items }) => items) },
    kept,
    added: [...after.pages.keys()].flatMap((index) => (matches.includes(index) ? [] : [index + 1])),
    removed: gone.map(({ number }) => number),
    unplaced: gone.filter(({ items }) => items.length > 0),
  };
}
