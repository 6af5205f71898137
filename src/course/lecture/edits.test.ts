import { expect, it } from 'vitest';
import { withItemMoved, withItemsAt, withLessonsRenamed } from './edits.ts';
import { emptyLecture, type Lecture, lessonsUsedBy, newItem } from './lecture.ts';

const slides = (ids: string) => ids.split(' ').map((id) => ({ ...newItem('slide'), id }));
const three = { ...emptyLecture('week'), items: slides('a b c') };
const idsIn = ({ items }: Lecture) => items.map(({ id }) => id).join(' ');

it('inserts items under free ids', () => {
  expect(idsIn(withItemsAt(three, 1, slides('a a d')))).toBe('a a-2 a-3 d b c');
});

it('moves an item in either direction, but not off the list', () => {
  expect([idsIn(withItemMoved(three, 'a', 2)), idsIn(withItemMoved(three, 'c', 0))]).toEqual([
    'b c a',
    'c a b',
  ]);
  for (const [id, to] of [
    ['a', -1],
    ['a', 0],
    ['a', 3],
    ['x', 1],
  ] as const)
    expect(withItemMoved(three, id, to)).toBe(three);
});

it('renames a lesson in its steps and its text, and nowhere else', () => {
  const items = [newItem('step', 'a/a'), newItem('step', 'ab/c'), newItem('practice', 'a/1')];
  const renamed = withLessonsRenamed({ ...three, items, lessons: { a: 'text' } }, new Map([['a', 'z']]));
  expect(renamed.items.map(({ target }) => target)).toEqual(['z/a', 'ab/c', 'a/1']);
  expect([renamed.lessons, lessonsUsedBy(renamed)]).toEqual([{ z: 'text' }, ['z', 'ab']]);
});
