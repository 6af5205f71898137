/**
 * A naive state counter for validating the model checker. It stores every state and history as JSON, with no
 * hashing, interning or caching.
 */
import { after } from '../../src/simulator/drivers/run.ts';
import type { Bounds } from '../../src/features/checker/logic/exhaustive/bounds.ts';
import type { Action } from '../../src/engine/action.ts';
import type { Protocol } from '../../src/engine/protocol.ts';
import type { World } from '../../src/engine/world.ts';
import type { Moment } from '../../src/simulator/timeline/timeline.ts';

/** Virtual ms between requests, for workloads that depend on the clock. */
const REQUEST_INTERVAL = 7;

interface State {
  readonly moment: Moment;
  readonly crashes: number;
  readonly duplicates: number;
  readonly requests: number;
}

type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** A permutation of node ids. */
type Names = ReadonlyMap<string, string>;

/** The canonical form after renaming: keys and arrays of node ids are sorted. */
function inOrder(value: Json, names: Names): Json {
  if (typeof value === 'string') return names.get(value) ?? value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) {
    const list = (value as readonly Json[]).map((item) => inOrder(item, names));
    const isSet = (value as readonly Json[]).every((item) => typeof item === 'string' && names.has(item));
    return isSet ? list.toSorted() : list;
  }
  return Object.fromEntries(
    Object.entries(value as Readonly<Record<string, Json>>)
      .map(([key, item]) => [names.get(key) ?? key, inOrder(item, names)] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}

const written = (value: unknown, names: Names): string =>
  JSON.stringify(inOrder(JSON.parse(JSON.stringify(value)) as Json, names));

/** The string that identifies a state. */
function wordsOf({ moment, crashes, duplicates, requests }: State, names: Names): string {
  const { world, history } = moment;
  const nodes = world.nodes.map(({ id, up, state, timers, heard }) =>
    written(
      [id, up, state, Object.keys(timers).sort(), (heard ?? []).map((said) => written(said, names)).sort()],
      names,
    ),
  );
  const flights = world.inFlight.map(({ from, to, body }) => written([from, to, body], names));
  return [crashes, duplicates, requests, nodes.sort(), flights.sort(), written(history, names)].join('|');
}

function epochOf({ facts }: Protocol, world: World): number {
  return Math.max(...world.nodes.map((node) => facts.node(node, world).epoch ?? 0));
}

/** The enabled actions, each with its updated budget counters. */
function stepsFrom(protocol: Protocol, state: State, bounds: Bounds): readonly (readonly [Action, State])[] {
  const { world } = state.moment;
  const steps: (readonly [Action, State])[] = [];
  for (const { id, to } of world.inFlight) {
    if (world.nodes.some((node) => node.id === to && node.up))
      steps.push([{ kind: 'deliver', message: id }, state]);
    if (state.duplicates < bounds.duplicates)
      steps.push([
        { kind: 'duplicate', message: id },
        { ...state, duplicates: state.duplicates + 1 },
      ]);
  }
  for (const { id: node, up, timers } of world.nodes) {
    for (const timer of Object.keys(timers)) steps.push([{ kind: 'fire', node, timer }, state]);
    if (!up) steps.push([{ kind: 'restart', node }, state]);
    else if (state.crashes < bounds.crashes)
      steps.push([
        { kind: 'crash', node },
        { ...state, crashes: state.crashes + 1 },
      ]);
  }
  if (state.requests < bounds.requests)
    for (const action of protocol.requests({ ...world, now: (state.requests + 1) * REQUEST_INTERVAL }))
      if (action.kind === 'command') steps.push([action, { ...state, requests: state.requests + 1 }]);
  return steps;
}

/**
 * Counts the states within the bounds, up to permutations of the ids in `symmetric`. Synchronous rounds are not
 * supported.
 */
export function countNaively(
  protocol: Protocol,
  first: Moment,
  bounds: Bounds,
  symmetric: readonly string[] = [],
): number {
  const ways = permutationsOf(symmetric).map(
    (order): Names => new Map(symmetric.map((name, i) => [name, order[i]!])),
  );
  const key = (state: State): string => ways.map((names) => wordsOf(state, names)).sort()[0]!;
  const start: State = { moment: first, crashes: 0, duplicates: 0, requests: 0 };
  const seen = new Set([key(start)]);
  let level: readonly State[] = [start];
  for (let depth = 0; depth < bounds.depth && level.length > 0; depth++) {
    const next: State[] = [];
    for (const state of level) {
      for (const [action, used] of stepsFrom(protocol, state, bounds)) {
        const moment = after(protocol, state.moment, action, 'user', 0);
        const { world } = moment;
        if (world.inFlight.length > bounds.flights || epochOf(protocol, world) > bounds.epoch) continue;
        const reached = { ...used, moment };
        const words = key(reached);
        if (seen.has(words)) continue;
        seen.add(words);
        next.push(reached);
      }
    }
    level = next;
  }
  return seen.size;
}

function permutationsOf(names: readonly string[]): readonly (readonly string[])[] {
  if (names.length === 0) return [[]];
  return names.flatMap((first) =>
    permutationsOf(names.filter((name) => name !== first)).map((rest) => [first, ...rest]),
  );
}
