import { expect, it } from 'vitest';
import { isNothing, tokenize } from './tokens.ts';

const texts = (pasted: string) =>
  tokenize(pasted)
    .map(({ text }) => text)
    .join(' ');

it('remembers the line, column and gap of each token', () => {
  expect(tokenize('S1:  12\r\n# x').map(({ kind, line, column, gap }) => [kind, line, column, gap])).toEqual([
    ['word', 1, 1, 1],
    ['symbol', 1, 3, 0],
    ['number', 1, 6, 2],
    ['symbol', 1, 8, 0],
    ['comment', 2, 1, 1],
  ]);
});

it.each([
  ['a |-> 1 /\\ b := ⊥', 'a = 1 , b = -'],
  ['1-2 -3', '1 - 2 -3'],
  ['1²', '1 ^ 2'],
  ['S1’s view-change #2', 'S1 view-change 2'],
  ['$x \\gets 1$', 'x ← 1'],
])('reads %s as %s', (pasted, expected) => {
  expect(texts(pasted)).toBe(expected);
});

it('knows the ways to write nothing', () => {
  expect(tokenize('∅ None n/a 0 nonempty').map(isNothing)).toEqual([true, true, true, false, false]);
});
