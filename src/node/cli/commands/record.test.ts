import { chmodSync } from 'node:fs';
import { expect, test } from 'vitest';
import { join } from '../../files/paths.ts';
import { folderWith, parley } from '../../../../tools/testing/command-line.ts';

const LAB = { 'src/raft/raft.go': 'package raft', 'src/labrpc/rpc.go': 'package labrpc' };

async function expectRefusal(text: RegExp, ...args: readonly string[]): Promise<void> {
  expect(await parley('record', ...args)).toEqual({
    code: 2,
    out: '',
    errors: expect.stringMatching(text) as string,
  });
}

test('refuses a bad command line before any test runs', async () => {
  await expectRefusal(/which command/);
  await expectRefusal(/-- COMMAND/, 'go', 'test', '-run', '3B');
  await expectRefusal(/must end with \.jsonl\.gz/, '--out', 'raft.go', '--', 'go', 'test');
  await expectRefusal(
    /missing.*check the path/,
    '--out',
    join(folderWith(), 'missing/a.jsonl.gz'),
    '--',
    'go',
  );
});

test('explains an unknown layout, and leaves -h after -- to the command', async () => {
  const folder = folderWith({ 'raft/raft.go': 'package raft' });
  await expectRefusal(/found no Raft lab.*--raft FOLDER/s, '--raft', folder, '--', './test.sh', '-h');
});

test('explains a Go that is missing or too old', async () => {
  const folder = folderWith({ ...LAB, 'old/go': '#!/bin/sh\necho go1.17.6' });
  chmodSync(join(folder, 'old/go'), 0o755);
  await expectRefusal(/found no go command\nInstall Go 1\.18/, '--', join(folder, 'go'), 'test', folder);
  await expectRefusal(/go1\.17\.6 is too old/, '--', join(folder, 'old/go'), 'test', folder);
});
