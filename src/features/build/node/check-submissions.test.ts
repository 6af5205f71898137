import { expect, it } from 'vitest';
import { readFileSync } from 'node:fs';
import { join } from '../../../node/files/paths.ts';
import { folderWith, parley } from '../../../../tools/testing/command-line.ts';
import { EXIT } from '../../../node/command.ts';

it.each([
  [['--separator', '|'], '--separator must be'],
  [['--csv', 'grades.txt'], '--csv takes'],
  [[], 'no submissions in'],
])('refuses an empty folder with %j', async (options, message) => {
  const { code, errors } = await parley('check', folderWith(), '--exercise', 'raft', ...options);
  expect([code, errors]).toEqual([EXIT.invalid, expect.stringContaining(message)]);
});

it('lists every unusable submission in order, one job at a time, and fails', async () => {
  const folder = folderWith({ 'ana.ts': '', 'ben.ts': '', 'cem.ts': '' });
  const csv = join(folderWith(), 'grades.csv');
  const { code, out } = await parley(
    'check',
    folder,
    '--exercise',
    'raft',
    '--jobs',
    '1',
    '--csv',
    csv,
    '--separator',
    ';',
  );
  expect([code, out]).toEqual([EXIT.failed, expect.stringContaining('0 passed, 3 did not\n')]);
  expect(readFileSync(csv, 'utf8').match(/(?<=^")(ana|ben|cem)(?=[^"]*";)/gm)).toEqual(['ana', 'ben', 'cem']);
});
