import { expect, it } from 'vitest';
import { withItemMoved, withItemsAt, withLessons } from './edits.ts';
import { emptyLecture, type Lecture, newItem } from './lecture.ts';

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

it('adds copies of lessons, and replaces only one that no item plays', () => {
  const lecture = { ...three, items: [newItem('step', 'a/one')], lessons: { a: 'played', b: 'left over' } };
  expect(withLessons(lecture, { a: 'new', b: 'new', c: 'new' }).lessons).toEqual({
    a: 'played',
    b: 'new',
    c: 'new',
  });
  expect(withLessons(lecture, { a: 'new' })).toBe(lecture);
});
