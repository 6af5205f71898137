/** Runs searches to their end, for tests. */
import { fingerprintOf } from '../../../src/engine/fingerprint.ts';
import type { Protocol } from '../../../src/engine/protocol.ts';
import type { Options, World } from '../../../src/engine/world.ts';
import type { Moment } from '../../../src/simulator/timeline/timeline.ts';
import { latest, startRun } from '../../../src/simulator/drivers/run.ts';
import { setupOf } from '../../../src/simulator/drivers/setup.ts';
import { BreadthFirst } from '../../../src/features/checker/logic/exhaustive/breadth-first.ts';
import { type Bounds, DEFAULT_BOUNDS } from '../../../src/features/checker/logic/exhaustive/bounds.ts';
import type {
  ExhaustiveOptions,
  ExhaustiveSearch,
} from '../../../src/features/checker/logic/exhaustive/exhaustive.ts';
import { MessageSetSearch } from '../../../src/features/checker/logic/exhaustive/message-set.ts';
import { writeModel } from '../../../src/features/checker/logic/models.ts';
import {
  type OpenStart,
  type Search,
  searching,
  type SearchOutcome,
} from '../../../src/features/checker/logic/search.ts';

export type Mode = 'unreduced' | 'per-message' | 'message-set' | 'merged';

export interface Case extends Partial<Omit<ExhaustiveOptions, 'bounds'>> {
  readonly nodes: Readonly<Record<string, number>>;
  readonly options?: Options;
  readonly bounds?: Partial<Bounds>;
}

export const boundsOf = ({ bounds }: Pick<Case, 'bounds'>): Bounds => ({
  ...DEFAULT_BOUNDS,
  crashes: 0,
  lies: 0,
  requests: 1,
  flights: 200,
  depth: Infinity,
  ...bounds,
});

export const firstOf = (protocol: Protocol, { nodes, options = {} }: Case): Moment =>
  latest(startRun(protocol, setupOf(protocol, { nodes, options })));

export function exhaust(protocol: Protocol, mode: Mode, given: Case): ExhaustiveSearch {
  const first = firstOf(protocol, given);
  const options = {
    off: [],
    isSought: () => true,
    states: 200_000,
    seen: new Set<string>(),
    onNew: () => undefined,
    ...given,
    bounds: boundsOf(given),
  };
  const search =
    mode === 'message-set' || mode === 'merged'
      ? new MessageSetSearch(protocol, first, { ...options, merges: mode === 'merged' })
      : new BreadthFirst(protocol, first, {
          ...options,
          reduced: mode === 'per-message',
          isSymmetric: false,
        });
  while (search.searchFor(1000));
  return search;
}

/** The states of the correct nodes, without their stored statements. */
export const nodeStatesOf = ({ nodes, byzantine }: World): number =>
  fingerprintOf(
    nodes.map(({ id, up, state, timers }) =>
      id in byzantine ? null : [up, state, Object.keys(timers).sort()],
    ),
  );

/** Every combination of node states that a search reaches. */
export function reachedBy(
  protocol: Protocol,
  mode: Mode,
  given: Case,
): { readonly reached: ReadonlySet<number>; readonly ending: string | undefined } {
  const reached = new Set<number>();
  const test = (world: World): boolean => {
    reached.add(nodeStatesOf(world));
    return false;
  };
  const { ending } = exhaust({ ...protocol, sometimes: { NEVER: { says: '', test } } }, mode, {
    ...given,
    isSought: () => false,
  });
  return { reached, ending };
}

export const missingFrom = (all: ReadonlySet<number>, some: ReadonlySet<number>): number =>
  [...some].filter((one) => !all.has(one)).length;

/** A whole search. Its clock advances by 10 ms whenever it is read, so a busy machine does not cut the search short. */
export function outcomeOf(protocol: Protocol, open: OpenStart, given: Partial<Search>): SearchOutcome {
  const search: Search = {
    protocol: protocol.id,
    start: writeModel(protocol, protocol.searchClusters[0]!, {}),
    off: [],
    seek: (given.off ?? []).flatMap((rule) => protocol.switches[rule]!.breaks),
    search: 'exhaustive',
    elsewhere: false,
    bounds: DEFAULT_BOUNDS,
    seed: 1,
    seconds: 2_000,
    states: 200_000,
    share: { index: 0, of: 1 },
    ...given,
  };
  let ms = 0;
  const running = searching(protocol, search, open, [], () => (ms += 10));
  for (;;) {
    const step = running.next();
    if (step.done) return step.value;
  }
}
