import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { join } from '../../src/node/files/paths.ts';
import { type BuildTarget, isUpToDate, startRecord } from './build-record.ts';

let root: string;
let target: BuildTarget;
const at = (path: string): string => join(root, path);
const write = (path: string, text = 'new'): void => writeFileSync(at(path), text);

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'parley-build-'));
  target = { inputs: [at('src')], outputs: [at('dist')], record: at('cache/record') };
  for (const folder of ['src', 'dist']) {
    mkdirSync(at(folder));
    write(`${folder}/a`, 'old');
  }
  startRecord(target)();
});
afterEach(() => rmSync(root, { recursive: true }));

it('ignores the times of files, hidden files and a lecture in the checkout', () => {
  write('src/a', 'old');
  write('dist/.DS_Store');
  write('week-3.zip');
  expect(isUpToDate(target)).toBe(true);
});

it.each<readonly [string, () => unknown]>([
  ['an edited source', () => write('src/a')],
  ['a new source', () => write('src/b')],
  ['a renamed source', () => renameSync(at('src/a'), at('src/b'))],
  ['an overwritten output', () => write('dist/a')],
  ['a missing output', () => rmSync(at('dist'), { recursive: true })],
  ['an interrupted build', () => startRecord(target)],
  ['a build with options', () => startRecord(target, ['--base-url', 'https://cs.example/'])()],
  [
    'an edit during the build',
    () => {
      const finish = startRecord(target);
      write('src/a');
      finish();
    },
  ],
])('asks for a build after %s', (_, change) => {
  change();
  expect(isUpToDate(target)).toBe(false);
});
