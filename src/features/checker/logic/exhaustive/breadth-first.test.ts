/**
 * Validates breadth-first search against naive counts, an independent model and known shortest
 * counterexamples.
 */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { countStates } from '../../../../../tools/testing/naive-commit.ts';
import { countNaively } from '../../../../../tools/testing/naive-count.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Options, World } from '../../../../engine/world.ts';
import { multiPaxos } from '../../../../protocols/multi-paxos/multi-paxos.ts';
import { consensus } from '../../../../protocols/consensus/consensus.ts';
import { groups } from '../../../../protocols/groups/groups.ts';
import { paxos } from '../../../../protocols/paxos/paxos.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { twoPhaseCommit } from '../../../../protocols/two-phase-commit/two-phase-commit.ts';
import { after, latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { BreadthFirst, type BreadthFirstOptions } from './breadth-first.ts';
import { type Bounds, DEFAULT_BOUNDS } from './bounds.ts';
import {
  type Case,
  exhaust,
  missingFrom,
  nodeStatesOf,
  reachedBy,
} from '../../../../../tools/testing/models/harness.ts';

const firstOf = (protocol: Protocol, nodes: Readonly<Record<string, number>>, options: Options = {}) =>
  latest(startRun(protocol, setupOf(protocol, { nodes, options })));

/** Runs a search to completion. */
function searched(
  protocol: Protocol,
  from: ReturnType<typeof firstOf>,
  bounds: Partial<Bounds>,
  overrides: Partial<BreadthFirstOptions> = {},
): BreadthFirst {
  const search = new BreadthFirst(protocol, from, {
    off: [],
    isSought: () => true,
    bounds: { ...DEFAULT_BOUNDS, ...bounds },
    states: 2_000_000,
    seen: new Set(),
    onNew: () => undefined,
    ...overrides,
  });
  while (search.searchFor(1000));
  return search;
}

const models: readonly (readonly [
  string,
  Protocol,
  Readonly<Record<string, number>>,
  Options,
  Partial<Bounds>,
])[] = [
  ['Raft with two servers', raft, { server: 2 }, {}, { epoch: 2, requests: 1, depth: 7 }],
  [
    'Raft with three servers and copies',
    raft,
    { server: 3 },
    {},
    { epoch: 2, crashes: 0, requests: 1, duplicates: 1, depth: 5 },
  ],
  ['Paxos', paxos, { proposer: 2, acceptor: 3 }, { nack: false }, { crashes: 0, depth: 5 }],
  ['Multi-Paxos', multiPaxos, { server: 3 }, {}, { epoch: 2, requests: 1, depth: 6 }],
];

// With five participants two-phase commit has 472,899 states: `npm run bench -- checker` counts them.
describe('counts every state exactly once', () => {
  const isSmall = ([name]: (typeof models)[number]) => name === 'Paxos' || name === 'Raft with two servers';
  it.each(models.filter(isSmall))('of %s', expectNaiveCount);
  it.each(models.filter((model) => !isSmall(model)))('of %s', { tags: 'slow' }, expectNaiveCount);

  function expectNaiveCount(...[, protocol, nodes, options, bounds]: (typeof models)[number]) {
    const first = firstOf(protocol, nodes, options);
    const { states, ending } = searched(protocol, first, bounds, { reduced: false });
    expect(ending).toBe('exhausted');
    expect(states).toBe(countNaively(protocol, first, { ...DEFAULT_BOUNDS, ...bounds }));
  }

  it.each([3, 4])(
    'of two-phase commit with %i participants, matching an independent model',
    (participant) => {
      const first = firstOf(
        twoPhaseCommit,
        { coordinator: 1, participant },
        { acks: false, retry: false, timeouts: false },
      );
      const free = { ...DEFAULT_BOUNDS, crashes: 0, requests: Infinity, flights: Infinity, depth: Infinity };
      const { states } = searched(twoPhaseCommit, first, free, { isSought: () => false, reduced: false });
      expect(states).toBe(countStates(participant));
    },
  );
});

describe('symmetry reduction', () => {
  it.each([
    ['Raft', raft, { server: 3 }, {}, ['S1', 'S2', 'S3'], { epoch: 2, requests: 1, depth: 4 }],
    ['Paxos', paxos, { proposer: 2, acceptor: 3 }, { nack: false }, ['A1', 'A2', 'A3'], { depth: 4 }],
    [
      'two-phase commit',
      twoPhaseCommit,
      { coordinator: 1, participant: 3 },
      {},
      ['P1', 'P2', 'P3'],
      { depth: 5 },
    ],
  ] as const)(
    'matches trying every permutation: %s',
    { tags: 'slow' },
    (_, protocol, nodes, options, names, some) => {
      const first = firstOf(protocol, nodes, options);
      const bounds = { ...DEFAULT_BOUNDS, ...some };
      const { states } = searched(protocol, first, bounds, { reduced: false, isSymmetric: true });
      expect(states).toBe(countNaively(protocol, first, bounds, names));
      expect(states).toBeLessThan(searched(protocol, first, bounds, { reduced: false }).states / 2);
    },
  );

  it('reduces two-phase commit from 1,059 to 108 states', () => {
    const first = firstOf(
      twoPhaseCommit,
      { coordinator: 1, participant: 3 },
      { acks: false, retry: false, timeouts: false },
    );
    const free = { ...DEFAULT_BOUNDS, crashes: 0, requests: Infinity, flights: Infinity, depth: Infinity };
    const { states } = searched(twoPhaseCommit, first, free, { isSought: () => false });
    expect(states).toBe(108);
  });
});

/** For each switch, the violated property and the length of the shortest counterexample. */
const shortest: readonly (readonly [
  string,
  Protocol,
  Readonly<Record<string, number>>,
  Options,
  string,
  Partial<Bounds>,
  number,
])[] = [
  ['SW-VOTE1', raft, { server: 3 }, {}, 'I1', { epoch: 1, requests: 0, crashes: 0 }, 6],
  ['SW-VOTE-DISK', raft, { server: 3 }, {}, 'I1', { epoch: 1, requests: 0 }, 8],
  ['PSW-PHASE1', paxos, { proposer: 2, acceptor: 3 }, { nack: false }, 'X1', { crashes: 0 }, 6],
];

describe('the shortest counterexample', () => {
  it.each(shortest)(
    'without %s is as long with reductions as without',
    (off, protocol, nodes, options, property, bounds, length) => {
      const first = firstOf(protocol, nodes, options);
      const isSought = (one: string): boolean => one === property;
      for (const reduced of [true, false]) {
        const { find } = searched(protocol, first, bounds, { off: [off], isSought, reduced });
        expect(find?.actions.length).toBe(length + 1);
        let moment = first;
        for (const action of find!.actions) moment = after(protocol, moment, action, 'user');
        expect(moment.broken.map((violation) => violation.property)).toContain(property);
      }
    },
  );

  it('does not exist with all rules on, and the reachability conditions are met', { tags: 'slow' }, () => {
    const seen: string[] = [];
    const onNew = (id: string): number => seen.push(id);
    const { find, ending } = searched(
      paxos,
      firstOf(paxos, { proposer: 2, acceptor: 3 }, { nack: false }),
      { crashes: 0, epoch: 2, depth: 10 },
      { onNew },
    );
    expect([find, ending]).toEqual([undefined, 'exhausted']);
    expect(seen).toEqual(expect.arrayContaining(['CHOSEN', 'TWO']));
  });
});

it('respects synchronous rounds and the crash bound', () => {
  const options = { rule: 'flood', f: 1 };
  const first = firstOf(consensus, { process: 3 }, options);
  expect(searched(consensus, first, {}).find).toBeUndefined();
  const weakened = searched(consensus, first, {}, { off: ['CSW-ROUNDS'] });
  expect(weakened.find?.property).toBe('AGREE');
});

it('stops at a limit and reports which one', () => {
  const first = firstOf(raft, { server: 3 });
  expect(searched(raft, first, {}, { states: 5_000 }).ending).toBe('states');
  expect(searched(raft, first, {}, { memory: 500_000 }).ending).toBe('memory');
  const { depth, ending } = searched(raft, first, { depth: 3 });
  expect([depth, ending]).toEqual([3, 'exhausted']);
});

it.each<readonly [string, Protocol, Case]>([
  ['Raft', raft, { nodes: { server: 2 }, bounds: { epoch: 2, depth: 9 } }],
  [
    'Raft with few messages in flight',
    raft,
    { nodes: { server: 3 }, bounds: { epoch: 1, flights: 3, depth: 12 } },
  ],
  [
    'rounds cut off by depth',
    consensus,
    { nodes: { process: 3 }, options: { rule: 'flood' }, bounds: { depth: 5 } },
  ],
  [
    'process groups',
    groups,
    { nodes: { member: 3 }, options: { order: 'total' }, bounds: { depth: 4, losses: 0 } },
  ],
])('skipping deliveries loses no node state: %s', { tags: 'slow' }, (_, protocol, given) => {
  const exact = reachedBy(protocol, 'unreduced', given);
  expect(exact.ending).toBe('exhausted');
  expect(missingFrom(reachedBy(protocol, 'per-message', given).reached, exact.reached)).toBe(0);
});

it('one delivery order per round reaches the same final states as all orders', () => {
  const [reduced, exact] = (['per-message', 'unreduced'] as const).map((mode) => {
    const finals = new Set<number>();
    const test = (world: World): boolean => {
      if (world.nodes.every(({ timers }) => Object.keys(timers).length === 0))
        finals.add(nodeStatesOf(world));
      return false;
    };
    const given = { nodes: { process: 3 }, options: { rule: 'flood' }, bounds: { crashes: 1, requests: 0 } };
    const { states, ending } = exhaust(
      { ...consensus, sometimes: { NEVER: { says: '', test } } },
      mode,
      given,
    );
    expect(ending).toBe('exhausted');
    return { finals, states };
  });
  expect(reduced!.states).toBeLessThan(exact!.states);
  expect(exact!.finals.size).toBeGreaterThan(3);
  expect(reduced!.finals).toEqual(exact!.finals);
});
