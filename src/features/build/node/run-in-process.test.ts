import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { join } from '../../../node/files/paths.ts';
import { withOwnLengths, withPassiveServer } from '../../../../tools/exercises/variations.ts';
import { raft } from '../logic/raft/raft.ts';
import type { Job } from './result.ts';
import { type ProcessOptions, runInProcess } from './run-in-process.ts';
import { verdictOf } from './verdict.ts';

const folder = mkdtempSync(join(tmpdir(), 'parley-'));
const script = join(folder, 'stages.mjs');
// Minified as in the package, because the interpreter is prepared with the source text of functions.
beforeAll(async () => {
  const entryPoints = ['src/features/build/node/stages.process.ts'];
  await build({ entryPoints, outfile: script, bundle: true, minify: true, format: 'esm', platform: 'node' });
});
afterAll(() => rmSync(folder, { recursive: true }));

const elections = raft.stages[0]!.reference;
const run = (source: string, job: Partial<Job> = {}, options: ProcessOptions = {}) =>
  runInProcess(
    { source, exercise: 'raft', stages: 1, seed: 1, seconds: 100, ...job },
    { script, ...options },
  ).then((results) => verdictOf(raft.stages.slice(0, job.stages ?? 1), results));
const withCode = (code: string): string =>
  elections.replace("s.role = 'candidate';", (line) => `${line} ${code}`);
const line = elections.split('\n').indexOf("  s.role = 'candidate';") + 1;

it('reports every test, and the first failing run with what was logged', { tags: 'slow' }, async () => {
  const onTest = vi.fn();
  const result = await run(withCode("console.log('votes', s.votes);"), { stages: 2 }, { onTest });
  expect(result).toMatchObject({ status: 'failed', passed: 1, test: raft.stages[1]!.tests[0]!.title });
  expect(result.run!.join('\n')).toMatch(/runs onElectionTimeout[^]*logs: votes \[\]/);
  expect(onTest).toHaveBeenCalledTimes(result.tests.length);
  expect(result.points).toBe(raft.stages[0]!.tests.length);
  expect(result.notes.join()).toContain('Close to the reference solution of stage 1');
});

it('collects the skipped tests', { tags: 'slow' }, async () => {
  expect(await run(withPassiveServer(elections))).toMatchObject({
    status: 'passed',
    skipped: [
      { stage: 1, title: 'Survives votes that arrive late or twice' },
      { stage: 1, id: 'rivals' },
    ],
  });
});

it('honors the length of a timer', { tags: 'slow' }, async () => {
  expect(await run(withOwnLengths(elections))).toMatchObject({ status: 'passed', skipped: [] });
});

it.each([
  ['s.missing.x;', { status: 'failed', line }, /TypeError/],
  ['let x = ;', { status: 'invalid', line }, /Syntax error/],
  ['s.x = NaN;', { status: 'failed' }, /is NaN/],
  ['for (;;) {}', { status: 'failed' }, /did not finish/],
  ["for (const a = []; ; ) a.push('x'.repeat(1e5));", { status: 'failed' }, /out of memory|did not finish/],
  ["for (;;) node.send('S1', { type: 'RequestVote' });", { status: 'failed', line }, /at most 2000/],
])('reports %s', { tags: 'slow' }, async (code, expected, says) => {
  const result = await run(withCode(code));
  expect(result).toMatchObject({ passed: 0, ...expected });
  expect(result.message).toMatch(says);
});

it('stops when the processor time is used up', async () => {
  expect(await run(elections, { seconds: 0 })).toMatchObject({ status: 'stopped', passed: 0 });
});

it('keeps the points of a file whose process ends early, but does not pass it', async () => {
  const early = join(folder, 'early.mjs');
  const test = { ...raft.stages[0]!.tests[0], stage: 1, status: 'passed' };
  writeFileSync(
    early,
    `process.on('message', () => process.send(${JSON.stringify({ test })}, () => process.exit(7)));`,
  );
  const result = await run('', {}, { script: early });
  expect(result).toMatchObject({ status: 'stopped', points: 1 });
  expect(result.message).toMatch(/ended early \(exit code 7\)/);
});

it.each([
  ['for (const a = []; ; ) a.push(new Array(1e5).fill(0.5));', 100, /more than 32 MB/],
  ['for (;;) {}', 0, /took more than 0 s/],
])('outlives a process that runs %s', { tags: 'slow' }, async (code, seconds, says) => {
  const broken = join(folder, 'broken.mjs');
  writeFileSync(broken, `process.on('message', () => { ${code} });`);
  const result = await run('', { seconds }, { script: broken, heapMb: 32 });
  expect(result.status).toBe('stopped');
  expect(result.message).toMatch(says);
});
