/** The verdict that the Build page shows for what its worker reports. */
import { beforeEach, expect, it, vi } from 'vitest';
import { type FakeTime, fakeTime } from '../../../../tools/testing/fake-time.ts';
import { renderHook } from '../../../../tools/testing/render-hook.ts';
import { raft } from '../logic/raft/raft.ts';
import { type TestRun, useTests } from './useTests.ts';

let time: FakeTime;
let workers: FakeWorker[];

class FakeWorker extends EventTarget {
  readonly terminate = vi.fn();
  readonly postMessage = vi.fn<(request: { options: object }) => void>();
  constructor() {
    super();
    workers.push(this);
  }
  report(isDone: boolean, report = {}) {
    this.dispatchEvent(new MessageEvent('message', { data: { isDone, report: { skipped: [], ...report } } }));
  }
}

beforeEach(() => {
  [time, workers] = [fakeTime(), []];
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('window', new EventTarget());
});

function page() {
  const verdicts: string[] = [];
  const onEnd = ({ code, status }: TestRun) => void verdicts.push(`${code} ${status}`);
  const { result } = renderHook((stage: number) => useTests(raft, stage, onEnd), 1);
  return { ...result(), verdicts };
}

it('passes only code that neither failed nor skipped a test, and tries a failure first next time', () => {
  const { start, verdicts } = page();
  const failure = { says: 'Two leaders.' };
  for (const report of [{ failure, skipped: ['x'] }, { skipped: ['x'] }, {}]) {
    start('code');
    workers.at(-1)!.report(false);
    workers.at(-1)!.report(true, report);
  }
  expect(verdicts).toEqual(['code failed', 'code partial', 'code passed']);
  expect(workers.map(({ postMessage }) => postMessage.mock.lastCall![0].options)).toEqual([
    {},
    { previous: failure },
    {},
  ]);
});

it('ignores a run that was replaced or stopped', () => {
  const { start, stop, verdicts } = page();
  start('old');
  start('new');
  stop();
  for (const worker of workers) worker.report(true);
  time.pass(600_000);
  expect([verdicts, workers.map(({ terminate }) => terminate.mock.calls.length)]).toEqual([[], [1, 1]]);
});

it('gives up on a silent worker, but not on a slow one', () => {
  const { start, verdicts } = page();
  start('code');
  for (let reports = 0; reports < 3; reports++) {
    time.pass(30_000);
    workers[0]!.report(false);
  }
  expect(verdicts).toEqual([]);
  time.pass(60_000);
  expect(verdicts).toEqual(['code failed']);
});

it.each([
  ['never answers', () => time.pass(600_000)],
  ['cannot be loaded', () => workers[0]!.dispatchEvent(new Event('error'))],
  [
    'cannot load the interpreter',
    () => workers[0]!.dispatchEvent(new MessageEvent('message', { data: { error: 'Load failed' } })),
  ],
])('gives no verdict on the code if the worker %s', (_, fail) => {
  const { start, verdicts } = page();
  start('code');
  fail();
  time.pass(600_000);
  expect([verdicts, workers[0]!.terminate.mock.calls.length]).toEqual([[], 1]);
});
