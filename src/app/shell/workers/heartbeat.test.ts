import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { withHeartbeat } from './heartbeat.ts';
import { watchWorker } from './watch-worker.ts';

let worker: Worker;

beforeEach(() => {
  vi.useFakeTimers();
  worker = new EventTarget() as Worker;
  vi.stubGlobal('self', {
    postMessage: (data: unknown) => worker.dispatchEvent(new MessageEvent('message', { data })),
  });
});
afterEach(() => void vi.useRealTimers());

function watch() {
  const seen: string[] = [];
  const stop = watchWorker<string>(worker, {
    silenceMs: 1000,
    onMessage: (message) => seen.push(message),
    onStuck: () => seen.push('stuck'),
    onUnavailable: () => seen.push('unavailable'),
  });
  return { seen, stop };
}

const after = (ms: number) => new Promise((done) => setTimeout(done, ms));

it('counts neither the start of a worker nor its downloads, but the silence after them', async () => {
  const { seen } = watch();
  await vi.advanceTimersByTimeAsync(60_000);
  void withHeartbeat(() => after(600_000)).then(() => self.postMessage('loaded'));
  await vi.advanceTimersByTimeAsync(600_999);
  expect(seen).toEqual(['loaded']);
  await vi.advanceTimersByTimeAsync(1);
  expect(seen).toEqual(['loaded', 'stuck']);
});

it('announces the work before it begins, because it may never yield', async () => {
  const { seen } = watch();
  await withHeartbeat(() => Promise.resolve());
  vi.advanceTimersByTime(600_000);
  expect(seen).toEqual(['stuck']);
});

it('stops beating when the work fails', async () => {
  await expect(withHeartbeat(() => Promise.reject(new Error('offline')))).rejects.toThrow('offline');
  expect(vi.getTimerCount()).toBe(0);
});

it.each([
  ['never answers', () => vi.advanceTimersByTime(600_000)],
  ['cannot be loaded', () => worker.dispatchEvent(new Event('error'))],
])('does not blame the request if the worker %s', (_, fail) => {
  const { seen } = watch();
  fail();
  expect(seen).toEqual(['unavailable']);
});

it('reports nothing after it was stopped', () => {
  const { seen, stop } = watch();
  stop();
  self.postMessage('late');
  worker.dispatchEvent(new Event('error'));
  vi.advanceTimersByTime(600_000);
  expect(seen).toEqual([]);
});
