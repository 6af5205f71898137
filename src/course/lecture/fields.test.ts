import { expect, it } from 'vitest';
import { formatVersionOf, type LectureFrontMatter, frontMatterFields, itemFields } from './fields.ts';
import { emptyLecture, FORMAT_VERSION, type Lecture, type LectureItem, newItem } from './lecture.ts';
import { mergeLectures } from './merge.ts';
import { parseLecture } from './parse.ts';
import { studentsItem } from './students/students-item.ts';
import { writeLecture } from './write.ts';

const step: LectureItem = {
  id: 'own-id',
  kind: 'step',
  target: 'lesson/step',
  release: '1.2.0',
  was: 'lesson/old@1.0.0',
  from: 'step/a',
  to: 'step/b',
  reworded: 'step/a: Other words.',
  edited: 'The edited lesson',
  title: 'A title',
  seconds: 90,
  text: 'Some text',
  notes: 'Some notes',
};
const slide: LectureItem = { ...newItem('slide'), id: 'slide', layout: 'image' };
const frontMatter: LectureFrontMatter = {
  id: 'own-id',
  title: 'A title',
  description: 'A description',
  author: 'An author',
  date: 'May',
  lang: 'de',
  pageSeconds: 45,
};
const lecture: Lecture = { ...emptyLecture(''), ...frontMatter, items: [step, slide] };

it('writes and reads every field', () => {
  expect(parseLecture(writeLecture(lecture))).toMatchObject({ lecture, problems: [] });
  expect(formatVersionOf(lecture)).toBe(FORMAT_VERSION);
});

it('merges a change of any field with a change of another', () => {
  const blank: LectureItem = { ...newItem('slide'), id: 'a' };
  const withItem = (change: Partial<LectureItem>): Lecture => ({
    ...lecture,
    items: [{ ...blank, ...change }],
  });
  for (const [field] of itemFields.filter(([name]) => name !== 'id')) {
    const theirs = { [field]: step[field] ?? slide[field] };
    const mine = field === 'notes' ? { text: 'Mine' } : { notes: 'Mine' };
    expect(mergeLectures(withItem({}), withItem(mine), withItem(theirs)), field).toEqual(
      withItem({ ...mine, ...theirs }),
    );
  }
  const base = emptyLecture('a');
  for (const [field] of frontMatterFields) {
    const theirs = { ...base, [field]: frontMatter[field] };
    expect(mergeLectures(base, { ...base, items: [slide] }, theirs), field).toEqual({
      ...theirs,
      items: [slide],
    });
  }
});

it('gives students neither the notes nor the whole edited passage', () => {
  expect(studentsItem(step, lecture)).toEqual({ ...step, edited: undefined, notes: '' });
});
