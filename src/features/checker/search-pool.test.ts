import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Counterexample, Search, SearchOutcome, SearchProgress } from './logic/search.ts';
import { DEFAULT_BOUNDS } from './logic/exhaustive/bounds.ts';
import { HEARTBEAT } from '../../app/shell/workers/heartbeat.ts';
import type { SearchWorkerMessage } from './search.worker.ts';
import {
  combineProgress,
  endingOf,
  NOTHING,
  searchInPool,
  type SearchWorker,
  type SharedSearch,
  shortestOf,
} from './search-pool.ts';

const progress = (part: Partial<SearchProgress> = {}): SearchProgress => ({
  ...NOTHING,
  seconds: 1,
  ...part,
});

const found = (length: number, shortest = false): Counterexample => ({
  property: 'X1',
  says: 'two values are chosen',
  start: { scenario: 'three', seed: 1, options: '', userActions: '' },
  length,
  by: 'random',
  guide: undefined,
  shortest,
  cluster: '3 acceptors',
  independent: false,
});

const outcome = (part: Partial<SearchOutcome> = {}): SearchOutcome => ({
  found: undefined,
  ending: 'time',
  progress: progress(),
  never: [],
  warnings: [],
  ...part,
});

const request: SharedSearch = {
  protocol: 'paxos',
  start: { scenario: 'three', seed: 1, options: '', userActions: '' },
  off: [],
  seek: [],
  search: 'both',
  elsewhere: true,
  bounds: DEFAULT_BOUNDS,
  seed: 1,
  seconds: 20,
  states: 1000,
};

type Message = SearchWorkerMessage | typeof HEARTBEAT;

/** A fake worker whose messages the test controls. */
class FakeWorker implements SearchWorker {
  asked: Search | undefined;
  isEnded = false;
  private hears: (event: { readonly data: Message }) => void = () => undefined;
  private fails: () => void = () => undefined;
  postMessage(asked: Search): void {
    this.asked = asked;
  }
  terminate(): void {
    this.isEnded = true;
  }
  addEventListener(type: string, listener: (event: { readonly data: Message }) => void): void {
    if (type === 'message') this.hears = listener;
    else
      this.fails = () => {
        listener({ data: { kind: 'failed', why: '' } });
      };
  }
  say(data: Message): void {
    this.hears({ data });
  }
  ends(part: Partial<SearchOutcome> = {}): void {
    this.say({ kind: 'outcome', outcome: outcome(part) });
  }
  die(): void {
    this.fails();
  }
}

function fakePool(count: number, asked = request) {
  const made: FakeWorker[] = [];
  const running = searchInPool(
    asked,
    () => {
      const puppet = new FakeWorker();
      made.push(puppet);
      return puppet;
    },
    count,
  );
  return { made, running };
}

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

describe('combining worker results', () => {
  it('sums counters and takes other fields from the first or furthest worker', () => {
    const total = combineProgress(
      [
        progress({ doing: 'exhaustive', walks: 3, steps: 30, states: 500, rate: 90, depth: 7, seen: ['a'] }),
        progress({ walks: 4, steps: 50, rate: 200, seconds: 2, best: 9, seen: ['a', 'b'] }),
        progress({ walks: 5, steps: 60, rate: 100, best: 6 }),
      ],
      3,
      0,
    );
    expect(total).toMatchObject({ walks: 12, steps: 140, states: 500, depth: 7, seconds: 2, best: 6 });
    expect(total).toMatchObject({
      rate: 300,
      stateRate: 90,
      doing: 'exhaustive',
      seen: ['a', 'b'],
      workers: 3,
    });
  });

  it('gives zeros before any worker has reported', () => {
    expect(combineProgress([], 2, 0)).toMatchObject({ walks: 0, states: 0, best: undefined });
  });

  it('picks the shortest counterexample, preferring one proven minimal', () => {
    expect(shortestOf([found(9), found(6), found(7)])?.length).toBe(6);
    expect(shortestOf([found(6), found(6, true)])?.shortest).toBe(true);
    expect(shortestOf([])).toBeUndefined();
  });

  it('reports the memory limit in preference to the time limit', () => {
    expect(endingOf([outcome(), outcome({ ending: 'memory' })])).toBe('memory');
    expect(endingOf([outcome()])).toBe('time');
  });
});

describe('a pool', () => {
  it('gives each worker its share', () => {
    const { made, running } = fakePool(3);
    expect(made.map(({ asked }) => asked?.share)).toEqual([
      { index: 0, of: 3 },
      { index: 1, of: 3 },
      { index: 2, of: 3 },
    ]);
    running.cancel();
    expect(fakePool(3, { ...request, search: 'exhaustive' }).made).toHaveLength(1);
    expect(fakePool(40).made).toHaveLength(8);
  });

  it('waits one second for a shorter counterexample', async () => {
    const { made, running } = fakePool(3);
    made[1]!.ends({ found: found(9) });
    vi.advanceTimersByTime(900);
    made[2]!.ends({ found: found(7) });
    expect(made[0]!.isEnded).toBe(false);
    vi.advanceTimersByTime(200);
    expect((await running.done).found?.length).toBe(7);
    expect(made.every(({ isEnded }) => isEnded)).toBe(true);
  });

  it('ends immediately on a counterexample proven minimal', async () => {
    const { made, running } = fakePool(2);
    made[0]!.ends({ found: found(5, true) });
    expect((await running.done).found?.length).toBe(5);
  });

  it('ends immediately when canceled and reports its progress', async () => {
    const { made, running } = fakePool(2);
    made[0]!.say({ kind: 'progress', progress: progress({ walks: 40 }) });
    running.cancel();
    const result = await running.done;
    expect(result).toMatchObject({ ending: 'cancelled', found: undefined, total: { walks: 40 } });
    expect(made.every(({ isEnded }) => isEnded)).toBe(true);
  });

  it('continues after a worker dies and counts the loss', async () => {
    const { made, running } = fakePool(3);
    made[0]!.die();
    made[1]!.say({ kind: 'failed', why: 'no memory' });
    expect(running.total().lost).toBe(2);
    made[2]!.ends({ found: found(8) });
    expect(await running.done).toMatchObject({ found: { length: 8 }, total: { lost: 2, workers: 3 } });
  });

  it('reports when all workers died or none could be started', async () => {
    const { made, running } = fakePool(2);
    made[0]!.die();
    made[1]!.die();
    expect((await running.done).ending).toBe('lost');
    const none = searchInPool(
      request,
      () => {
        throw new Error('no workers here');
      },
      2,
    );
    expect(await none.done).toMatchObject({ ending: 'lost', total: { lost: 2 } });
  });

  it('times out a worker that never reports an outcome', async () => {
    const { made, running } = fakePool(1);
    made[0]!.say({ kind: 'progress', progress: progress({ walks: 3 }) });
    vi.advanceTimersByTime(60_000);
    expect(await running.done).toMatchObject({ found: undefined, ending: 'lost', total: { lost: 1 } });
  });

  it('does not count a download toward the time limit', async () => {
    const { made, running } = fakePool(1);
    for (let seconds = 0; seconds < 100; seconds++) {
      made[0]!.say(HEARTBEAT);
      vi.advanceTimersByTime(1000);
    }
    made[0]!.ends({ found: found(8) });
    expect(await running.done).toMatchObject({ found: { length: 8 }, total: { lost: 0 } });
  });

  it('reports a condition as unreached only if no worker reached it', async () => {
    const { made, running } = fakePool(2);
    made[0]!.ends({ never: ['a', 'b'], progress: progress() });
    made[1]!.ends({ never: ['b'], progress: progress({ seen: ['a'] }) });
    expect((await running.done).never).toEqual(['b']);
  });
});

it('reports what all workers explored between them', () => {
  const base = { options: {}, error: null };
  const { explored } = combineProgress(
    [
      progress({
        explored: {
          random: { ...base, clusters: ['3 servers'], faults: ['crash'], completed: true, requested: true },
        },
      }),
      progress({
        explored: {
          random: { ...base, clusters: ['5 servers'], faults: ['loss'], completed: false, requested: true },
        },
      }),
    ],
    2,
    0,
  );
  expect(explored.random).toMatchObject({
    clusters: ['3 servers', '5 servers'],
    faults: ['loss', 'crash'],
    completed: true,
  });
});

describe('a wrong step', () => {
  const suspect = { ...found(1), property: 'saved', wrongStep: { lemma: 'saved' } } as Counterexample;
  const auxiliary = { ...found(3), auxiliary: true } as const;

  it('yields to a longer run that gets nearer to harm', () => {
    expect(shortestOf([suspect, auxiliary, found(9)])).toEqual(found(9));
    expect(shortestOf([suspect, auxiliary])).toBe(auxiliary);
  });

  it('is kept, and not as a violation, when the user stops the search', async () => {
    const worker = new FakeWorker();
    const running = searchInPool(request, () => worker, 1);
    worker.say({ kind: 'progress', progress: progress({ provisional: suspect }) });
    running.cancel();
    expect(await running.done).toMatchObject({ found: undefined, suspect, ending: 'cancelled' });
  });
});
