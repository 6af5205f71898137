import { expect, it } from 'vitest';
import { gradedQuestionsOf } from '../../course/lesson/questions.ts';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { mergedGrades, scoreOf } from './grade.ts';

const [right, wrong, open] = [
  { options: ['a'], right: true },
  { options: ['b'], right: false },
  { options: ['c'] },
];

it('scores the lesson’s own questions, and never below what was earned', () => {
  const lesson = sampleLesson();
  const [first, second] = gradedQuestionsOf(lesson).map(({ name }) => name);
  const answers = { [first!]: right, [second!]: wrong, removed: right };
  expect([0, 0.75].map((earned) => scoreOf(lesson, { answers, earned }))).toEqual([0.5, 0.75]);
  expect(scoreOf({ ...lesson, steps: [] }, { answers, earned: 0 })).toBe(0);
});

it('keeps saved verdicts, and otherwise prefers recent answers', () => {
  const saved = { earned: 0.5, answers: { a: wrong, b: open, c: open } };
  expect(mergedGrades(saved, { earned: 1, answers: { a: right, b: right, d: wrong } })).toEqual({
    earned: 0.5,
    answers: { a: wrong, b: right, c: open, d: wrong },
  });
});
