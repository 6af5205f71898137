import { beforeEach, expect, it, vi } from 'vitest';
import { type FakeTime, fakeTime } from '../../../../tools/testing/fake-time.ts';
import { createLessonChecker } from './lesson-checker.ts';

let time: FakeTime;
let workers: FakeWorker[];

class FakeWorker extends EventTarget {
  readonly terminate = vi.fn();
  readonly postMessage = vi.fn<(request: { id: number }) => void>();
  constructor() {
    super();
    workers.push(this);
  }
  reply(outcome: string) {
    this.dispatchEvent(
      new MessageEvent('message', { data: { id: this.postMessage.mock.lastCall![0].id, outcome } }),
    );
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
  time.pass(900);
  expect([workers.length, workers[0]!.terminate.mock.calls.length]).toEqual([1, 0]);
  time.pass(100);
  expect((await endless)!.problems[0]!.message).toContain('takes too long');
  expect(workers[0]!.terminate).toHaveBeenCalledOnce();
});
