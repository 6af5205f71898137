import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { join } from '../../../../node/files/paths.ts';
import { createJournal, readJournal } from './journal.ts';

let folder: string;
let file: string;
const read = () => readJournal(file, (value) => typeof value === 'string');

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'parley-journal-'));
  file = join(folder, 'class', 'journal');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('begins with a snapshot, and then has each record on disk once it is acknowledged', async () => {
  const journal = createJournal(file, () => ['snapshot']);
  expect(read()).toEqual([]);
  await journal.append('included in the snapshot');
  await journal.append('a');
  expect(read()).toEqual(['snapshot', 'a']);
  void journal.append('b');
  await journal.append('c', 'd');
  expect(read()).toEqual(['snapshot', 'a', 'b', 'c', 'd']);
  await journal.compact();
  expect(read()).toEqual(['snapshot']);
});

it('rewrites the file after a failed write, which may have left half a line', async () => {
  const state: string[] = [];
  const journal = createJournal(file, () => state);
  await journal.compact();
  rmSync(join(folder, 'class'), { recursive: true });
  state.push('a');
  await expect(journal.append('a')).rejects.toThrow('ENOENT');
  mkdirSync(join(folder, 'class'));
  state.push('b');
  await journal.append('b');
  expect(read()).toEqual(['a', 'b']);
});

it('ignores a last line that is cut off, but refuses a record of another form', async () => {
  await createJournal(file, () => ['a']).compact();
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, `${text}"b`);
  expect(read()).toEqual(['a']);
  writeFileSync(file, `${text}7\n`);
  expect(read).toThrow(':3 is damaged');
});
