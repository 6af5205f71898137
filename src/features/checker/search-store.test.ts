import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Counterexample } from './logic/search.ts';
import { NOTHING, type SharedSearch } from './search-pool.ts';
import {
  clearSearch,
  queuePlayback,
  searchStore,
  startSearch,
  stopSearch,
  takeQueuedPlayback,
} from './search-store.ts';

const request = (seed: number) => ({ search: 'exhaustive', seconds: 20, seed }) as SharedSearch;
class IdleWorker {
  static running = new Set<IdleWorker>();
  postMessage(): void {
    IdleWorker.running.add(this);
  }
  terminate(): void {
    IdleWorker.running.delete(this);
  }
  addEventListener(type: string, listener: (event: object) => void): void {
    if (type === 'message') listener({ data: { kind: 'progress', progress: { ...NOTHING, rate: 7 } } });
  }
}
beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('Worker', IdleWorker);
  vi.stubGlobal('document', { querySelector: () => null });
});
afterEach(() => {
  clearSearch();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('keeps the last sixty rates, and the result once it is stopped', async () => {
  startSearch(request(1));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(searchStore.getState()).toMatchObject({ kind: 'searching', rates: Array<number>(60).fill(7) });
  stopSearch();
  await vi.advanceTimersByTimeAsync(1000);
  expect(searchStore.getState()).toMatchObject({ kind: 'over', result: { ending: 'cancelled' } });
});

it('never shows the result of a search that was replaced or cleared', async () => {
  startSearch(request(1));
  startSearch(request(2));
  await vi.advanceTimersByTimeAsync(0);
  expect([searchStore.getState(), IdleWorker.running.size]).toMatchObject([
    { kind: 'searching', request: { seed: 2 }, rates: [7] },
    1,
  ]);
  clearSearch();
  await vi.advanceTimersByTimeAsync(1000);
  expect([searchStore.getState(), IdleWorker.running.size]).toEqual([{ kind: 'idle' }, 0]);
});

it('plays a queued counterexample once, and no other', () => {
  const [found, other] = [{} as Counterexample, {} as Counterexample];
  queuePlayback(found, 3);
  expect([takeQueuedPlayback(found), takeQueuedPlayback(found)]).toEqual([3, undefined]);
  queuePlayback(found, 'play');
  expect(takeQueuedPlayback(other)).toBeUndefined();
});
