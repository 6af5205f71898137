import { expect, it } from 'vitest';
import { type OptionList, optionStates } from './option-mark.ts';

const marks = (list: Omit<OptionList, 'options'>) =>
  optionStates({ ...list, options: [[], [], []] }).map(({ mark }) => mark);

it('keeps the student’s choice apart from the answer key', () => {
  expect(marks({ many: false, picked: [0], correct: [1] })).toEqual([
    '✕ Your answer',
    'Correct answer',
    undefined,
  ]);
  expect(marks({ many: true, picked: [0], correct: [0, 2] })).toEqual(['✓ Your answer', undefined, 'Missed']);
  expect(marks({ many: true, correct: [0, 2] })).toEqual(['Correct answer', undefined, 'Correct answer']);
});

it('judges nothing before the answer is shown, or in a poll', () => {
  expect(marks({ many: false, picked: [0] })).toEqual([undefined, undefined, undefined]);
  expect(marks({ many: false, picked: [0], correct: [] })).toEqual([undefined, undefined, undefined]);
});
