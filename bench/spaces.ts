/** The state spaces that the checker benchmark searches, in both Node and the browser. */
import { BreadthFirst } from '../src/features/checker/logic/exhaustive/breadth-first.ts';
import { type Bounds, DEFAULT_BOUNDS } from '../src/features/checker/logic/exhaustive/bounds.ts';
import { latest, startRun } from '../src/simulator/drivers/run.ts';
import { setupOf } from '../src/simulator/drivers/setup.ts';
import type { Protocol } from '../src/engine/protocol.ts';
import type { Options } from '../src/engine/world.ts';
import { paxos } from '../src/protocols/paxos/paxos.ts';
import { raft } from '../src/protocols/raft/raft.ts';
import { twoPhaseCommit } from '../src/protocols/two-phase-commit/two-phase-commit.ts';

interface SpaceToSearch {
  readonly protocol: Protocol;
  readonly nodes: Readonly<Record<string, number>>;
  readonly options: Options;
  readonly bounds: Partial<Bounds>;
  /** The limit on distinct states. */
  readonly states: number;
  /** Whether to check properties. Without them, history is not tracked, as in other tools' state counts. */
  readonly checksProperties: boolean;
  /** Whether to apply reductions, including symmetry. */
  readonly reduced: boolean;
}

/** Two-phase commit without retries or timeouts, which has a finite state space. */
const BARE: Omit<SpaceToSearch, 'reduced'> = {
  protocol: twoPhaseCommit,
  nodes: { coordinator: 1, participant: 5 },
  options: { acks: false, retry: false, timeouts: false },
  bounds: { epoch: 99, crashes: 0, requests: Infinity, flights: 99, depth: 999 },
  states: 2e7,
  checksProperties: false,
};

const SPACES = {
  raft: {
    protocol: raft,
    nodes: { server: 3 },
    options: {},
    bounds: { epoch: 2, crashes: 1, requests: 1 },
    states: 1e6,
    checksProperties: true,
    reduced: true,
  },
  paxos: {
    protocol: paxos,
    nodes: { proposer: 2, acceptor: 3, learner: 0 },
    options: { nack: false },
    bounds: { epoch: 3 },
    states: 1e6,
    checksProperties: true,
    reduced: true,
  },
  commit: { ...BARE, reduced: false },
  commitAlike: { ...BARE, reduced: true },
} as const satisfies Readonly<Record<string, SpaceToSearch>>;

export type SpaceName = keyof typeof SPACES;

export interface SearchStats {
  readonly states: number;
  readonly tried: number;
  readonly depth: number;
  readonly seconds: number;
  /** The search's own memory estimate. */
  readonly bytes: number;
  readonly ending: string;
}

export function beginSearch(name: SpaceName): BreadthFirst {
  const { protocol, nodes, options, bounds, states, checksProperties, reduced }: SpaceToSearch = SPACES[name];
  return new BreadthFirst(protocol, latest(startRun(protocol, setupOf(protocol, { nodes, options }))), {
    off: [],
    isSought: () => checksProperties,
    bounds: { ...DEFAULT_BOUNDS, ...bounds },
    states,
    memory: 4e9,
    seen: new Set(Object.keys(protocol.sometimes)),
    onNew: () => undefined,
    reduced,
  });
}

/** Runs a search to completion. */
export function searchAll(breadth: BreadthFirst): SearchStats {
  const began = performance.now();
  while (breadth.searchFor(1000));
  const { states, tried, depth, bytes, ending, find } = breadth;
  if (find) throw new Error(`a property was violated while measuring: ${find.property}`);
  return { states, tried, depth, bytes, ending: ending!, seconds: (performance.now() - began) / 1000 };
}
