import { expect, it } from 'vitest';
import { baseName, candidatesFor, folderOf, hasSameContent, withDecksRenamed } from './deck-files.ts';
import { emptyLecture, newItem } from './lecture.ts';
import { decksUsedBy, isPageOf } from './pages.ts';

const showing = {
  ...emptyLecture('a'),
  items: [
    ...['a.pdf', 'a.pdf/1', 'a.pdf/4', 'a.pdf/5', 'a.pdf/0', 'b.pdf/2'].map((target) =>
      newItem('page', target),
    ),
    newItem('step', 'a.pdf/3'),
  ],
};

it('lists each deck once', () => {
  expect(decksUsedBy(showing)).toEqual(['a.pdf', 'b.pdf']);
  expect(showing.items.filter((item) => isPageOf(item, 'a.pdf'))).toHaveLength(5);
});

it('renames a deck in pages only, and keeps a lecture that does not change', () => {
  const { items } = withDecksRenamed(showing, new Map([['a.pdf', 'c.pdf']]));
  expect([0, 2, 5, 6].map((i) => items[i]!.target)).toEqual(['c.pdf/1', 'c.pdf/4', 'b.pdf/2', 'a.pdf/3']);
  expect(withDecksRenamed(showing, new Map([['a.pdf', 'a.pdf']]))).toBe(showing);
});

it('recognizes content only by a digest in the name', () => {
  const named = 'a-0123456789abcd.pdf';
  const files = [{ name: 'b.PDF' }, { name: 'b.png' }];
  expect(
    ['b-0123456789abcd.pdf', 'a-0123456789abce.pdf'].map((other) => hasSameContent(named, other)),
  ).toEqual([true, false]);
  expect(hasSameContent('a.pdf', 'a.pdf')).toBe(false);
  expect([candidatesFor(named, files), candidatesFor('a.pdf', files)]).toEqual([[files[0]], []]);
  expect([folderOf('a/b\\c.pdf'), baseName('a/b\\c.pdf'), folderOf('c.pdf')]).toEqual(['a/b\\', 'c.pdf', '']);
});
