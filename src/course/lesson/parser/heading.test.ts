import { expect, it, vi } from 'vitest';
import type { Report } from '../problem.ts';
import { readPanels } from './heading.ts';
import { parseLesson } from './parse.ts';

it.each(['weights:3+1+1', 'grid:2x10'])('reads the quorum system %s', (value) => {
  const report = vi.fn<Report>();
  expect(readPanels({ value, column: 5 }, 2, report)).toEqual([value]);
  expect(report).not.toHaveBeenCalled();
});

it.each(['weights', 'weights:3', 'weights:0+1', 'grid:3', 'grid:1x3', 'grid:999x999'])(
  'says how to correct %s',
  (value) => {
    const report = vi.fn<Report>();
    expect(readPanels({ value, column: 5 }, 2, report)).toEqual([]);
    expect(report).toHaveBeenCalledWith(
      2,
      5,
      `"${value}" is not a quorum system`,
      expect.stringContaining('grid:3x4'),
    );
  },
);

it('marks one step as the cover', () => {
  expect(parseLesson('## A\n\nText.\n\n## B {cover=yes}\n\nText.\n')).toMatchObject({
    lesson: { steps: [expect.not.objectContaining({ isCover: true }), { isCover: true }] },
  });
});

it.each([
  ['{cover=yes}', 'a lesson has only one cover'],
  ['{cover=true}', '"true" is neither yes nor no'],
])('refuses %s after a cover', (attributes, message) => {
  expect(parseLesson(`## A {cover=yes}\n\nText.\n\n## B ${attributes}\n\nText.\n`)).toMatchObject({
    problems: [{ line: 5, message }],
  });
});

it('refuses a skipped cover', () => {
  expect(parseLesson('## A {cover=yes skip=yes}\n\n=> settle\n\n## B\n\nText.\n')).toMatchObject({
    problems: [{ line: 1, message: 'a skipped step cannot be the cover' }],
  });
});
