import { beforeEach, expect, it, vi } from 'vitest';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { HEARTBEAT } from '../../app/shell/workers/heartbeat.ts';
import { createLessonChecker } from './lesson-checker.ts';

let time: FakeTime;
let workers: FakeWorker[];

class FakeWorker extends EventTarget {
  readonly terminate = vi.fn();
  readonly postMessage = vi.fn();
  constructor() {
    super();
    workers.push(this);
  }
  reply(data: string) {
    this.dispatchEvent(new MessageEvent('message', { data }));
  }
}

beforeEach(() => {
  [time, workers] = [fakeTime(), []];
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('document', { querySelector: () => null });
});

it('abandons a check for a newer one, and ignores its late result', async () => {
  const { check } = createLessonChecker();
  const results = [check('old'), check('new')];
  workers[0]!.reply('about the old text');
  workers[1]!.reply('about the new text');
  expect(await Promise.all(results)).toEqual([undefined, 'about the new text']);
  expect(workers.map(({ terminate }) => terminate.mock.calls.length)).toEqual([1, 0]);
});

it('reuses its worker, and gives each check the whole time limit', async () => {
  const { check } = createLessonChecker(1000);
  void check('quick');
  time.pass(900);
  workers[0]!.reply('done');
  const endless = check('endless');
  workers[0]!.reply(HEARTBEAT);
  time.pass(900);
  expect([workers.length, workers[0]!.terminate.mock.calls.length]).toEqual([1, 0]);
  time.pass(100);
  expect(await endless).toMatchObject({ isUnchecked: true });
  expect(workers[0]!.terminate).toHaveBeenCalledOnce();
});

it('does not blame the lesson if its worker cannot start, and tries a new one next time', async () => {
  const { check } = createLessonChecker(1000);
  const first = check('good');
  time.pass(600_000);
  expect(await first).toMatchObject({ lesson: undefined, isUnchecked: true });
  const second = check('good');
  workers[1]!.reply('checked');
  expect(await second).toBe('checked');
});

it('does not count the time in which the whole browser stood still', async () => {
  const result = createLessonChecker(1000).check('good');
  workers[0]!.reply(HEARTBEAT);
  time.stall(60_000);
  time.pass(0);
  workers[0]!.reply('checked');
  expect(await result).toBe('checked');
});
