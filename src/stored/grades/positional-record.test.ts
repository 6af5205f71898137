import { expect, it } from 'vitest';
import { questionsOf } from '../../course/lesson/questions.ts';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { isStateOf } from '../../features/teach/embed/embedded-view.ts';
import type { LessonRecord } from './lesson-record.ts';
import { gradeByPosition } from './positional-record.ts';

const lesson = sampleLesson();
const [first, second] = questionsOf(lesson);
const gradeOf = (firsts: Record<string, boolean>, picks = {}) =>
  gradeByPosition({ firsts, stage: { picks } } as unknown as LessonRecord, lesson);

it('matches answers with questions by block, or else in order, and credits the right ones', () => {
  expect(gradeOf({ [`1.${first!.block}`]: false, '2.9': true }, { '2.9': [1, 2] })).toMatchObject({
    earned: 0.5,
    answers: {
      [first!.name]: { right: false, step: 'crash', options: [] },
      [second!.name]: { right: true, step: 'survivors', options: { length: 2 } },
    },
  });
});

it('gives no grade if a step has more answers than questions', () => {
  expect([gradeOf({ '0.0': true }), gradeOf({ '1.0': true, '1.5': true })]).toEqual([undefined, undefined]);
});

it('accepts only a state of version 1 and of the same place', () => {
  expect(
    [{ v: 1, place: 'a' }, { v: 2, place: 'a' }, { v: 1, place: 'b' }, null].map((data) =>
      isStateOf('a', data),
    ),
  ).toEqual([true, false, false, false]);
});
