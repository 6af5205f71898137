/**
 * Runs one search on several workers with different seeds. The first counterexample ends it, after a grace
 * period for a shorter one. If a worker dies, the others continue.
 */
import { mergeCoverage, mergeTimedCoverage } from './logic/coverage.ts';
import type { SearchEnding, Counterexample, Search, SearchOutcome, SearchProgress } from './logic/search.ts';
import { mergeUnexercised } from './logic/unexercised.ts';
import { isSuspect } from './logic/wrong-step.ts';
import { HEARTBEAT } from '../../app/shell/workers/heartbeat.ts';
import type { SearchWorkerMessage } from './search.worker.ts';

/** A search before it is divided among workers. */
export type SharedSearch = Omit<Search, 'share'>;

/** The combined progress of all workers. */
export interface PoolProgress extends SearchProgress {
  /** Distinct states per second in breadth-first search. `rate` is the total of random steps per second. */
  readonly stateRate: number;
  readonly workers: number;
  /** How many of them died. */
  readonly lost: number;
}

/** The combined result. */
export interface PoolOutcome {
  readonly found: Counterexample | undefined;
  /** A run that ends with a wrong step, if no property was violated. */
  readonly suspect?: Counterexample | undefined;
  /** `cancelled`: the user stopped it. `lost`: all workers died. */
  readonly ending: SearchEnding | 'cancelled' | 'lost';
  readonly total: PoolProgress;
  /** Ids of the reachability conditions that no worker reached. */
  readonly never: readonly string[];
  /** The first error that a worker reported. */
  readonly error?: string;
}

export interface RunningSearch {
  /** Never rejects. */
  readonly done: Promise<PoolOutcome>;
  /** The current progress. */
  total(): PoolProgress;
  cancel(): void;
}

/** The subset of `Worker` that the pool uses. */
export interface SearchWorker {
  postMessage(request: Search): void;
  terminate(): void;
  addEventListener(
    type: 'message',
    listener: (event: { readonly data: SearchWorkerMessage | typeof HEARTBEAT }) => void,
  ): void;
  addEventListener(type: 'error', listener: () => void): void;
}

/** More workers would only compete for memory. */
const MAX_WORKERS = 8;

/** How long to wait for a shorter counterexample after the first, in ms. */
const GRACE_MS = 1_000;

/** How long after the time limit a silent worker is abandoned, in ms. */
const TIMEOUT_MS = 15_000;

/** How many workers this machine should use. */
export const defaultWorkerCount = (): number =>
  Math.min(Math.max(globalThis.navigator?.hardwareConcurrency ?? 1, 1), MAX_WORKERS);

/** A worker's progress before its first report. */
export const NOTHING: SearchProgress = {
  doing: 'random',
  where: 'here',
  seconds: 0,
  walks: 0,
  steps: 0,
  states: 0,
  waiting: 0,
  tried: 0,
  rate: 0,
  depth: 0,
  bytes: 0,
  best: undefined,
  seen: [],
  explored: {},
};

/** Combines progress reports. Fields that cannot be summed come from the first worker. */
export function combineProgress(
  standings: readonly SearchProgress[],
  workers: number,
  lost: number,
): PoolProgress {
  const [first = NOTHING] = standings;
  const sum = (of: (progress: SearchProgress) => number): number =>
    standings.reduce((all, progress) => all + of(progress), 0);
  const lengths = standings.flatMap(({ best }) => best ?? []);
  const random = standings.flatMap(({ explored }) => explored.random ?? []);
  const timed = standings.flatMap(({ explored }) => explored.timed ?? []);
  const unexercised = standings.flatMap((progress) => progress.unexercised ?? []);
  return {
    ...first,
    ...(unexercised.length > 0 && { unexercised: unexercised.reduce(mergeUnexercised) }),
    explored: {
      ...first.explored,
      ...(random.length > 0 && { random: random.reduce(mergeCoverage) }),
      ...(timed.length > 0 && { timed: timed.reduce(mergeTimedCoverage) }),
    },
    doing: standings.some(({ doing }) => doing === 'shrink') ? 'shrink' : first.doing,
    seconds: Math.max(0, ...standings.map(({ seconds }) => seconds)),
    walks: sum(({ walks }) => walks),
    steps: sum(({ steps }) => steps),
    states: sum(({ states }) => states),
    waiting: sum(({ waiting }) => waiting),
    tried: sum(({ tried }) => tried),
    rate: sum(({ doing, rate }) => (doing === 'exhaustive' ? 0 : rate)),
    stateRate: sum(({ doing, rate }) => (doing === 'exhaustive' ? rate : 0)),
    depth: Math.max(0, ...standings.map(({ depth }) => depth)),
    bytes: sum(({ bytes }) => bytes),
    best: lengths.length > 0 ? Math.min(...lengths) : undefined,
    provisional: shortestOf(standings.flatMap(({ provisional }) => provisional ?? [])),
    seen: [...new Set(standings.flatMap(({ seen }) => seen))],
    workers,
    lost,
  };
}

/** Lower for a more telling counterexample. */
const rankOf = (find: Counterexample): number =>
  isSuspect(find) ? 3 : find.independent ? 2 : find.auxiliary ? 1 : 0;

/** The shortest counterexample of the most telling kind. Ties go to one that is proven minimal. */
export function shortestOf(finds: readonly Counterexample[]): Counterexample | undefined {
  const rank = Math.min(...finds.map(rankOf));
  return finds
    .filter((find) => rankOf(find) === rank)
    .reduce<Counterexample | undefined>(
      (a, b) => (!a || b.length < a.length || (b.length === a.length && b.shortest && !a.shortest) ? b : a),
      undefined,
    );
}

/** Why a search without a counterexample ended. Any other reason is more informative than the time limit. */
export function endingOf(outcomes: readonly SearchOutcome[]): SearchEnding {
  return outcomes.find(({ ending }) => ending !== 'time')?.ending ?? 'time';
}

/** Starts a search on `count` workers. `make` may throw if workers are unavailable. */
export function searchInPool(
  request: SharedSearch,
  make: () => SearchWorker,
  count = defaultWorkerCount(),
): RunningSearch {
  // Breadth-first search runs on a single worker.
  const workers = request.search === 'exhaustive' ? 1 : Math.min(Math.max(count, 1), MAX_WORKERS);
  const standings: SearchProgress[] = [];
  const outcomes: (SearchOutcome | undefined)[] = [];
  const hunters: (SearchWorker | undefined)[] = [];
  const lost = new Set<number>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;
  let error: string | undefined;
  let settle: (result: PoolOutcome) => void = () => undefined;
  const done = new Promise<PoolOutcome>((resolve) => (settle = resolve));

  const total = (): PoolProgress =>
    combineProgress(
      standings.filter((progress) => progress !== undefined),
      workers,
      lost.size,
    );
  const ended = (): readonly SearchOutcome[] => outcomes.flatMap((outcome) => outcome ?? []);

  const end = (ending?: PoolOutcome['ending']): void => {
    if (isOver) return;
    isOver = true;
    clearTimeout(timer);
    for (const hunter of hunters) hunter?.terminate();
    const outcomesNow = ended();
    const all = total();
    const unreached = new Set(outcomesNow.flatMap(({ never }) => never));
    const finds = [...outcomesNow.map(({ found, suspect }) => found ?? suspect), all.provisional];
    const best = shortestOf(finds.filter((find) => find !== undefined));
    settle({
      ...(best && isSuspect(best) ? { found: undefined, suspect: best } : { found: best }),
      ending: ending ?? (outcomesNow.length === 0 ? 'lost' : endingOf(outcomesNow)),
      total: all,
      ...(error !== undefined && { error }),
      never: [...unreached].filter((id) => !all.seen.includes(id)),
    });
  };
  const isAllIn = (): boolean => ended().length + lost.size >= workers;
  const setTimer = (onTime: () => void, ms: number): void => {
    clearTimeout(timer);
    timer = setTimeout(onTime, ms);
  };

  const lose = (index: number): void => {
    if (isOver || outcomes[index]) return;
    lost.add(index);
    hunters[index]?.terminate();
    if (isAllIn()) end();
  };
  const setDeadline = (): void =>
    setTimer(() => hunters.forEach((_, index) => lose(index)), request.seconds * 1000 + TIMEOUT_MS);
  const listener = (index: number, said: SearchWorkerMessage | typeof HEARTBEAT): void => {
    if (isOver) return;
    if (said === HEARTBEAT) {
      // The time limit begins once the protocol has been downloaded.
      if (ended().length === 0) setDeadline();
      return;
    }
    if (said.kind === 'failed') {
      error ??= said.why;
      return lose(index);
    }
    if (said.kind === 'progress') {
      standings[index] = said.progress;
      return;
    }
    const hadFind = ended().some(({ found }) => found && !found.auxiliary);
    outcomes[index] = said.outcome;
    standings[index] = said.outcome.progress;
    if (isAllIn() || said.outcome.found?.shortest) end();
    else if (said.outcome.found && !said.outcome.found.auxiliary && !hadFind) setTimer(() => end(), GRACE_MS);
  };

  setDeadline();
  for (let index = 0; index < workers; index++) {
    try {
      const hunter = make();
      hunters[index] = hunter;
      hunter.addEventListener('message', ({ data }) => listener(index, data));
      hunter.addEventListener('error', () => lose(index));
      hunter.postMessage({ ...request, share: { index, of: workers } });
    } catch {
      lost.add(index);
    }
  }
  if (isAllIn()) queueMicrotask(() => end());
  return { done, total, cancel: () => end('cancelled') };
}
