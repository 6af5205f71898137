import { rmSync } from 'node:fs';
import { expect, it } from 'vitest';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { join } from '../../node/files/paths.ts';
import { passwordBeside } from './password.ts';

it('stays the same across restarts until its file is deleted', () => {
  const journal = join(folderWith(), 'journal');
  const first = passwordBeside(journal);
  expect(first).toMatch(/^[a-z]{4}(-[a-z]{4}){3}$/);
  expect(passwordBeside(journal)).toBe(first);
  rmSync(`${journal}.password`);
  expect(passwordBeside(journal)).not.toBe(first);
});

it('is never empty, even if its file is', () => {
  const journal = join(folderWith({ 'journal.password': '' }), 'journal');
  expect(() => passwordBeside(journal)).toThrow('journal.password must contain one line');
});
