import { readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { join } from '../../../node/files/paths.ts';
import { folderWith, parley } from '../../../../tools/testing/command-line.ts';

const SAMPLE = 'src/features/recorder/sample.jsonl';

it('prints each test’s first broken rule, its evidence and its lesson', async () => {
  const { code, out } = await parley('check', SAMPLE);
  expect(code).toBe(1);
  expect(out).toMatch(
    /TestSlowNetwork \(passed.*VIOLATION.*\n.*S0 sends AppendEntries \(term 1, entry 1\).*\n.*entries 1–2.*\n.*\n.*S1 receives.*\n {2}✕.*S1 deletes entry 2/,
  );
  expect(out).toContain('#/lesson/raft-replication/late');
  expect(out).toContain('broken in 2 of 4 tests');
});

it('lists what it could not check, and never calls a Raft correct', async () => {
  const { code, out } = await parley('check', SAMPLE, '--map', 'log=off,votedFor=off');
  expect(code).toBe(0);
  expect(out).toMatch(/Not checked in 4 tests, because log is not mapped: .*Only conflicts are deleted/);
  expect(out).not.toMatch(/correct/i);
});

it('prints JSON', async () => {
  expect(JSON.parse((await parley('check', SAMPLE, '--json')).out)).toMatchObject({
    file: SAMPLE,
    tests: [
      { violation: null },
      { violation: { server: 'S1', index: 2 } },
      { violation: { rule: 'vote-is-saved' } },
      { outcome: 'passed' },
    ],
  });
});

it('reads a gzipped file, also one that is cut off, and refuses one that is damaged', async () => {
  const packed = gzipSync(readFileSync(SAMPLE));
  const check = (bytes: Uint8Array) => {
    const path = join(folderWith(), 'run.jsonl.gz');
    writeFileSync(path, bytes);
    return parley('check', path);
  };
  expect((await check(packed)).out).toContain('broken in 2 of 4 tests');
  expect((await check(packed.subarray(0, -200))).out).toContain('cut off');
  expect((await check(packed.with(-6, packed.at(-6)! ^ 1))).errors).toContain('checksum is wrong');
});

it('knows a recording by its content, and keeps its text from controlling the terminal', async () => {
  const folder = folderWith({ 'run.txt': readFileSync(SAMPLE, 'utf8').replace('TestRestart', '\\u001b[2J') });
  expect((await parley('check', join(folder, 'run.txt'))).out).toContain('\\u001b[2J (passed');
});

it.each([
  [['src/features/recorder/node/record/go/instrument/main.go'], 'Make one with “parley record”'],
  [['missing.jsonl'], 'there is no missing.jsonl'],
  [[SAMPLE, 'README.md'], 'README.md is not a recording'],
  [[SAMPLE, '--map', 'log'], '--map takes FIELD=NAME'],
  [[SAMPLE, '--map', 'votedfor=x'], 'votedFor'],
])('refuses %j', async (args, says) => {
  const { code, errors } = await parley('check', ...args);
  expect(code).toBe(2);
  expect(errors).toContain(says);
});

it.each(['go', 'log', 'out', 'gz', 'jsonl', 'ndjson', 'txt', 'zip', 'ts', 'html'])(
  'checks a lesson named a.%s as a lesson',
  async (ending) => {
    const name = `a.${ending}`;
    const lesson = '---\ntitle: "recording"\n---\n## One\nS1 wins.\n=> elect S1\n';
    expect(await parley('check', join(folderWith({ [name]: lesson }), name))).toMatchObject({ code: 0 });
    const { out } = await parley('check', join(folderWith({ [name]: `${lesson}=> crash S9` }), name));
    expect(out).toContain('no node "S9"');
  },
);

it.each([
  ['--- FAIL: TestElection (0.1s)\nFAIL\n', 2],
  ['# example/raft\n./raft.go:3:1: undefined: x\n', 2],
  ['<!-- Draft -->\n# One\nS1 wins.\n=> elect S1\n', 0],
])('tells whether the log %j is a lesson', async (text, code) => {
  expect(await parley('check', join(folderWith({ 'a.log': text }), 'a.log'))).toMatchObject({ code });
});
