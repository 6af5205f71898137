import { copyFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { join } from '../../node/files/paths.ts';
import { folderWith, parley } from '../../../tools/testing/command-line.ts';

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

/** A program that prints this version. Windows starts no scripts, so there it is a copy of Node.js. */
function fakeGo(version: string): string {
  const folder = folderWith({ 'go.cjs': `require('fs').writeSync(1, '${version}'); process.exit();` });
  const go = join(folder, 'go');
  if (process.platform === 'win32') {
    copyFileSync(process.execPath, `${go}.exe`);
    vi.stubEnv('NODE_OPTIONS', `--require "${go}.cjs"`);
    onTestFinished(() => void vi.unstubAllEnvs());
  } else writeFileSync(go, `#!/bin/sh\necho ${version}`, { mode: 0o755 });
  return go;
}

test('explains a Go that is missing or too old', async () => {
  const folder = folderWith(LAB);
  await expectRefusal(/found no go command\nInstall Go 1\.18/, '--', join(folder, 'go'), 'test', folder);
  await expectRefusal(/go1\.17\.6 is too old/, '--', fakeGo('go1.17.6'), 'test', folder);
});
