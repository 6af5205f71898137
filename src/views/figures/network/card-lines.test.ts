import { expect, it } from 'vitest';
import { fittedLines } from './card-lines.ts';

const acceptor = (ballot: number, width: number): readonly string[] =>
  fittedLines(
    [
      { text: `promised ${ballot}`, short: `np ${ballot}` },
      { text: `cat @ ${ballot}`, short: `cat@${ballot}`, strong: true },
    ],
    width,
  ).map(({ text }) => text);

it('abbreviates only the lines that do not fit', () => {
  expect(acceptor(2, 75)).toEqual(['promised 2', 'cat @ 2']);
  expect(acceptor(9001, 75)).toEqual(['np 9001', 'cat @ 9001']);
  expect(acceptor(2, 40)).toEqual(['np 2', 'cat@2']);
});

it('keeps the main line if it has to wrap', () => {
  expect(acceptor(71, 40)).toEqual(['cat @ 71']);
  expect(acceptor(9001, 40)).toEqual(['cat @ 9001']);
});
