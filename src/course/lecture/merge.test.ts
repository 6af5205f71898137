import { expect, it } from 'vitest';
import { emptyLecture, type Lecture, newItem } from './lecture.ts';
import { mergeLectures } from './merge.ts';

/** Items are written `id:text:notes`. */
const lecture = (items: string): Lecture => ({
  ...emptyLecture('a'),
  items: items.split(' ').map((item) => {
    const [id = '', text = '', notes = ''] = item.split(':');
    return { ...newItem('slide'), id, text, notes };
  }),
});

it.each([
  ['two insertions', 'x a b c', 'a b y c', 'x a b y c'],
  ['a move and an insertion', 'c a b', 'a y b c', 'c a y b'],
  ['a removal and a move', 'a c', 'c b a', 'c a'],
  ['a removal and an edit', 'a c', 'a b:new c', 'a b:new c'],
  ['edits of different fields', 'a:text b c', 'a::note b c', 'a:text:note b c'],
  ['edits of the same field', 'a:mine b c', 'a:theirs b c', 'a:mine a-2:theirs b c'],
])('merges %s', (_, mine, theirs, merged) => {
  expect(mergeLectures(lecture('a b c'), lecture(mine), lecture(theirs))).toEqual(lecture(merged));
});
