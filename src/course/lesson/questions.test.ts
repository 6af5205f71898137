import { expect, it } from 'vitest';
import { sampleLesson } from '../../../tools/testing/sample-lesson.ts';
import { isCorrectAnswer, isPoll, plain, takesMany } from './lesson.ts';
import {
  fileIndexes,
  gradedQuestionsOf,
  identityOf,
  inFileOrder,
  optionIds,
  questionsOf,
} from './questions.ts';

const lesson = sampleLesson();
const [one, many] = questionsOf(lesson).map(({ prediction }) => inFileOrder(prediction));
const poll = { ...one!, options: one!.options.map((option) => ({ ...option, right: false })) };
const SELECTIONS = [[], [0], [1], [2], [0, 1], [0, 2], [1, 2], [2, 1], [0, 1, 2]];

it('accepts exactly the correct options, in any order', () => {
  expect(SELECTIONS.filter((picked) => isCorrectAnswer(one!, picked))).toEqual([[1]]);
  expect(SELECTIONS.filter((picked) => isCorrectAnswer(many!, picked))).toEqual([
    [1, 2],
    [2, 1],
  ]);
});

it('takes several options if several are correct, or if the author hides how many are', () => {
  expect([one!, many!, { ...one!, pick: 'many' as const }].map(takesMany)).toEqual([false, true, true]);
});

it('does not grade a poll', () => {
  expect([one!, poll].map(isPoll)).toEqual([false, true]);
  const mixed = { ...lesson, steps: [{ ...lesson.steps[0]!, blocks: [poll, many!] }] };
  expect(questionsOf(mixed).map(({ block }) => block)).toEqual([0, 1]);
  expect(gradedQuestionsOf(mixed).map(({ block }) => block)).toEqual([1]);
});

it('names a question after the identity of its lesson', () => {
  expect(identityOf(lesson)).toBe('sample');
  expect(questionsOf({ ...lesson, identity: 'own-x' }).map(({ name, step }) => [name, step])).toEqual([
    [`own-x/${one!.id}`, 1],
    [`own-x/${many!.id}`, 2],
  ]);
});

it('converts displayed options to their ids and their places in the file', () => {
  const [a, b, c] = one!.options;
  const shown = { ...one!, options: [c!, a!, b!] };
  expect(inFileOrder(shown).options.map(({ text }) => plain(text))).toEqual(['S1', 'S2', 'S3']);
  expect(fileIndexes(shown, [0, 1])).toEqual([2, 0]);
  expect(optionIds(shown, [2, 7, 0])).toEqual([b!.id, c!.id]);
});
