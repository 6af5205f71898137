import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deckName } from './deck-name.ts';
import { withItemsAt } from './edits.ts';
import { emptyLecture, type Lecture, newItem } from './lecture.ts';
import { matchPages, pagesNeedingPictures } from './match-pages.ts';
import { pageText } from './page-text.ts';
import { pageItem } from './pages.ts';
import { parseLecture } from './parse.ts';
import { replaceDeck } from './replace-deck.ts';
import { writeLecture } from './write.ts';

const BODIES = {
  Quorums: 'any two majorities share a replica',
  Terms: 'each election starts a numbered period',
  Repair: 'the leader backs up until logs match',
  Reads: 'confirm leadership with fresh heartbeats',
  Snapshots: 'compaction discards applied entries',
  Membership: 'joint consensus needs both configurations',
  Clients: 'sessions remove duplicate requests',
};
const page = (title: string, body: string = BODIES[title as 'Reads']) => ({
  title,
  text: `${title}\n${body}`,
  aspect: 1.5,
});
const deck = (name: string, pages: readonly (string | ReturnType<typeof page>)[]) => ({
  name,
  pages: pages.map((one, i) => {
    const { text, ...rest } = typeof one === 'string' ? page(one) : one;
    return { ...rest, text: `${text}\nDistributed Systems, autumn term, page ${i + 1}` };
  }),
});
const old = deck('old.pdf', ['Quorums', 'Terms', 'Repair', 'Reads', 'Snapshots']);
const plain = withItemsAt(
  emptyLecture('a'),
  0,
  old.pages.map((one, i) => pageItem({ deck: old.name, number: i + 1 }, one)),
);
const noted = {
  ...plain,
  items: plain.items.map((item) => (item.title === 'Repair' ? { ...item, notes: 'Slowly.' } : item)),
};
const lecture = withItemsAt(noted, 3, [{ ...newItem('step', 'raft-log-repair/probe'), title: 'step' }]);

const replaced = (from: Lecture, pages: Parameters<typeof deck>[1]) => {
  const revised = deck('new.pdf', pages);
  return replaceDeck(from, old, revised, matchPages(old.pages, revised.pages));
};
const titles = ({ lecture: { items } }: { lecture: Lecture }) => items.map(({ title }) => title).join(' ');

describe('replacing a deck', () => {
  it('moves steps and notes with their page, and keeps its id', () => {
    const result = replaced(lecture, [
      'Clients',
      'Repair',
      'Quorums',
      'Terms',
      'Membership',
      'Reads',
      'Snapshots',
    ]);
    expect(titles(result)).toBe('Clients Repair step Quorums Terms Membership Reads Snapshots');
    expect(result.lecture.items[1]).toMatchObject({ id: 'page-3', target: 'new.pdf/2', notes: 'Slowly.' });
    expect(result).toMatchObject({ kept: 5, added: [1, 5], removed: [], unplaced: [] });
  });

  it.each([
    ['a new title', page('Mending', BODIES.Repair)],
    ['a new body', page('Repair', 'nextIndex falls by one after every rejection')],
    ['another bullet', page('Repair', `${BODIES.Repair}, then overwrites conflicts`)],
  ])('recognizes a page with %s', (_, edited) => {
    const result = replaced(lecture, ['Quorums', 'Terms', 'Reads', edited, 'Snapshots']);
    expect(titles(result)).toBe(`Quorums Terms Reads ${edited.title} step Snapshots`);
  });

  it('keeps and reports what belonged to a page that is gone, and is not misled by the footer', () => {
    const result = replaced(lecture, ['Quorums', 'Terms', 'Clients', 'Reads', 'Membership']);
    expect(titles(result)).toBe('Quorums Terms Repair step Clients Reads Membership');
    expect(result.removed).toHaveLength(2);
    expect(result.unplaced).toMatchObject([
      { number: 3, title: 'Repair', items: [{ kind: 'slide', notes: 'Slowly.' }, { kind: 'step' }] },
    ]);
  });

  it('respects pages that the lecturer removed, moved or renamed', () => {
    const [quorums, , repair, step, reads, snapshots] = lecture.items;
    const edited = {
      ...lecture,
      items: [{ ...snapshots!, title: 'Last' }, quorums!, repair!, step!, reads!],
    };
    const result = replaced(edited, ['Quorums', 'Clients', 'Terms', 'Repair', 'Reads', 'Snapshots']);
    expect(titles(result)).toBe('Last Quorums Clients Repair step Reads');
  });

  it('never loses an addition, shows every new page once, and keeps ids distinct', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom(...Object.keys(BODIES)), { minLength: 1 }), (pages) => {
        const { items } = replaced(lecture, pages).lecture;
        expect(items.filter(({ kind, notes }) => kind === 'step' || notes !== '')).toHaveLength(2);
        expect(items.filter(({ kind }) => kind === 'page').map(({ target }) => target)).toEqual(
          pages.map((_, i) => `new.pdf/${i + 1}`),
        );
        expect(new Set(items.map(({ id }) => id)).size).toBe(items.length);
      }),
    );
  });
});

describe('pages that their words do not identify', () => {
  const picture = (cell: number) => ({
    title: '',
    text: '',
    picture: Array.from({ length: 20 }, (_, i) => (i >> 1 === cell ? 0 : 255)),
  });

  it('are matched by their picture', () => {
    expect(pagesNeedingPictures([page('Terms'), picture(0), page('Reads'), page('Reads')], [])).toEqual([
      1, 2, 3,
    ]);
    expect(matchPages([0, 1, 2].map(picture), [2, 5, 0].map(picture))).toEqual([2, undefined, 0]);
  });

  const [reads, misspelt] = [page('Reads'), page('Reads', BODIES.Reads.replace('fresh', 'frsh'))];

  it('keep their order when a letter changes in one of them', () => {
    expect(matchPages([misspelt, reads], [reads, reads])).toEqual([0, 1]);
    expect(matchPages([reads, reads], [misspelt, reads])).toEqual([0, 1]);
    expect(matchPages([reads, misspelt, reads], [page('Terms'), reads, reads, reads])).toEqual([1, 2, 3]);
  });

  it('are compared by picture if either deck is ambiguous', () => {
    expect(pagesNeedingPictures([misspelt, reads, page('Terms')], [reads, reads])).toEqual([0, 1]);
  });

  it('stay between their neighbors when one of them is removed', () => {
    const [terms, repair] = [page('Terms'), page('Repair')];
    expect(matchPages([reads, terms, reads, repair, reads], [terms, reads, repair, reads])).toEqual([
      undefined,
      0,
      1,
      2,
      3,
    ]);
  });

  it('still change places if they really did', () => {
    expect(matchPages([misspelt, reads], [reads, misspelt])).toEqual([1, 0]);
  });

  it('pair up in order if they look the same too', () => {
    expect(matchPages([page('Reads'), page('Reads')], [page('Terms'), page('Reads'), page('Reads')])).toEqual(
      [1, 2],
    );
  });
});

it('reads a page’s lines, and takes a wrapped heading as its title', () => {
  const piece = (text: string, y: number, size: number, endsLine = false) => ({ text, y, size, endsLine });
  expect(
    pageText([
      piece('Week 3', 0.97, 0.02),
      piece('\uf0b7 An e', 0.4, 0.04),
      piece('ﬃcient, na¨ıve rule', 0.4, 0.04, true),
      piece('BIG', 0.6, 0.07),
      piece('Repairing', 0.1, 0.06, true),
      piece('follower logs', 0.17, 0.06),
    ]),
  ).toEqual({
    title: 'Repairing follower logs',
    text: 'Week 3\nAn efficient, naïve rule\nBIG\nRepairing\nfollower logs',
  });
});

it('names a deck by its content, once', () => {
  const name = deckName('C:\\Week 3 (final).PDF', 'pdf', Uint8Array.of(1, 2, 3));
  expect(name).toMatch(/^week-3-final-[\da-f]{14}\.pdf$/);
  expect(deckName(name, 'pdf', Uint8Array.of(1, 2, 3))).toBe(name);
  expect(deckName(name, 'pdf', Uint8Array.of(1, 3, 2))).not.toBe(name);
});

it('writes pages as format version 2, and other lectures as version 1', () => {
  expect(writeLecture(lecture)).toContain('lecture: 2\n');
  expect(writeLecture(lecture)).toContain('## Terms {page=old.pdf/2}');
  expect(parseLecture(writeLecture(lecture)).lecture!.items).toEqual(lecture.items);
  expect(writeLecture(emptyLecture('a'))).toContain('lecture: 1\n');
});
