import { expect, it } from 'vitest';
import { grade } from './grade.ts';
import type { Part } from './problem.ts';

const sequence: Part = {
  prompt: '',
  shape: 'sequence',
  answer: ['3', '2', '1'],
  mistake: (given) => `Not ${given.length}.`,
  hint: 'hint',
  explanation: 'why',
};
const value: Part = { ...sequence, shape: 'one', items: ['cat', 'dog'], answer: ['cat'] };

it.each(['3 2 1', '[3,2,1]', '3, 2 and 1.', '3 -> 2 → 1', '\ufeff3\u00a02\t01\r\n', '３，２，１'])(
  'reads %j',
  (text) => {
    expect(grade(sequence, text)).toEqual({ result: 'correct', message: 'why' });
  },
);

it.each(['3-1', '3 – 1', '3..1', '3 to 1', '3, 2-1', '3-2-1'])('reads the range in %j', (text) => {
  expect(grade(sequence, text).result).toBe('correct');
});

it('reads a range of indexes as a set, but not as a single number', () => {
  const indexes: Part = { ...sequence, shape: 'set', items: ['1', '2', '3', '4'] };
  expect(grade(indexes, '1-3').result).toBe('correct');
  expect(grade(indexes, '1-4').result).toBe('incorrect');
  expect(grade(indexes, '1-5').message).toContain('“5” is not one of');
  expect(grade(sequence, '1-99999999999').result).toBe('unreadable');
  expect(grade({ ...sequence, shape: 'one', answer: ['3'] }, '3-3').result).toBe('unreadable');
});

it('ignores case and quotes', () => {
  expect(grade(value, '“Cat” ').result).toBe('correct');
});

it.each([
  ['1 2 3', 3],
  ['3 2', 2],
  ['3 2 1 1', 4],
  ['none', 0],
])('names the mistake in %j, and gives a hint', (text, count) => {
  expect(grade(sequence, text)).toEqual({ result: 'incorrect', message: `Not ${count}. hint` });
});

it.each([
  [sequence, ' ', 'Enter an answer'],
  [sequence, '3.2 1', '“3.2” is not a whole number'],
  [sequence, '1 '.repeat(1e6), 'at most 200 characters'],
  [value, 'cta', '“cta” is not one of: cat, dog'],
  [value, 'cat dog', 'a single value'],
])('explains unreadable input %#', (part, text, message) => {
  expect(grade(part, text).result).toBe('unreadable');
  expect(grade(part, text).message).toContain(message);
});
