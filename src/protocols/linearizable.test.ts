/** Every protocol with clients is linearizable, judged only by what its clients requested and received. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import {
  callsIn,
  type ClientCall,
  isLinearizable,
  keyValueStore,
  type SequentialSpec,
} from '../../tools/testing/client-history.ts';
import { RUNS, testRandomRuns } from '../../tools/testing/random-runs.ts';
import { runOf, scenesOf } from '../../tools/testing/scenes.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { randomWalk } from '../simulator/drivers/random-walk.ts';
import { act, latest, type Run, tick } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { set } from '../engine/effect.ts';
import type { Protocol } from '../engine/protocol.ts';
import { roll } from '../engine/random.ts';
import type { Rule } from '../engine/rule.ts';
import type { World } from '../engine/world.ts';
import { allProtocols } from './index.ts';
import { linearization, type Operation } from './kit/linearizable.ts';
import type { RegisterHistory } from './register/history.ts';

interface Workload {
  readonly spec: SequentialSpec;
  /** The commands to choose from, given a number that no other request uses. */
  readonly commands: (unique: number) => readonly string[];
  /** Sent after the faults have ended. They reveal an acknowledged write that was never executed. */
  readonly finalReads: readonly string[];
  readonly calls: (worlds: readonly World[], history: unknown) => readonly ClientCall[];
}

// The counter n also reveals a write that is lost or repeated long before the end.
const store: Workload = {
  spec: keyValueStore,
  commands: (unique) => ['X?', `X=${unique}`, 'n'],
  finalReads: ['X?', 'n?'],
  calls: callsIn,
};

const register: Workload = {
  spec: { objectOf: () => 'X', apply: (call, value = '6') => keyValueStore.apply(call, value) },
  commands: (unique) => ['X?', `X=${unique}`],
  finalReads: ['X?'],
  calls: (_, history) =>
    (history as RegisterHistory).asked.map((one) => ({
      ...one,
      command: one.kind === 'read' ? 'X?' : `X=${one.value}`,
      response: `X=${one.value}`,
    })),
};

const tickets: Workload = {
  spec: {
    objectOf: (command) => (command === '12' ? 'seat' : 'price'),
    apply({ command, client }, value) {
      if (command === '12') return [value ?? client, `12 is ${value ?? client}’s`];
      const price = Number(command.slice('price+'.length)) + (command.includes('+') ? Number(value ?? 5) : 0);
      return [String(price), `a seat costs ${price}`];
    },
  },
  commands: (unique) => ['12', 'price+1', `price=${unique}`],
  finalReads: ['price+0', '12'],
  calls: callsIn,
};

const workloads: Readonly<Record<string, Workload>> = { register, 'two-phases': register, tickets };

/** A random run with all rules on, followed by recovery and the final reads. */
function check(protocol: Protocol, seed: number) {
  const workload = workloads[protocol.id] ?? store;
  const setup = setupOf(protocol, {
    nodes: { ...protocol.searchClusters[seed % protocol.searchClusters.length]!, client: 2 },
    seed,
    // Leases assume synchronized clocks, and a random run fires timers at any time.
    options: { ...mixedOptions(protocol, seed), ...('lease' in protocol.options && { lease: 0 }) },
  });
  const requests: Protocol['requests'] = (world) => {
    const commands = workload.commands(100 + Math.floor(world.now));
    const command = commands[Math.floor(roll(seed, world.now, 55) * commands.length)]!;
    return protocol
      .requests(world)
      .flatMap((action) => (action.kind === 'command' ? [{ ...action, command }] : []));
  };
  const worlds: World[] = [];
  const { last } = randomWalk({ ...protocol, requests }, setup, seed, 300, {
    faultRates: { fault: 0.02, request: 0.15, cut: 0.01 },
    visit: ({ world }) => worlds.push(world),
    until: () => false,
  });
  const run: Run = { protocol, branch: { id: 0, moments: [{ ...last, index: 0 }], forked: undefined } };
  act(run, { kind: 'heal' });
  for (const { id: node, up } of last.world.nodes) if (!up) act(run, { kind: 'restart', node });
  const reader = setup.cluster.byKind.get('client')![0]!;
  for (const command of workload.finalReads) act(run, { kind: 'command', node: reader, command });
  const isWaiting = (): boolean => protocol.waiting!(latest(run).world).includes(reader);
  while (isWaiting() && tick(run, last.world.now + 3000));
  const calls = workload.calls(
    [...worlds, ...run.branch.moments.map(({ world }) => world)],
    latest(run).history,
  );
  const broken = latest(run).broken.map(({ property }) => property);
  return { calls, broken, isComplete: !isWaiting(), holds: isLinearizable(calls, workload.spec) };
}

/** The same protocol, with servers that acknowledge writes but never apply them to their state. */
function losingWrites(protocol: Protocol): Protocol {
  const server = protocol.kinds.server!;
  const field = workloads[protocol.id] === register ? 'held' : 'machine';
  const rules = Object.entries(server.rules).map(([id, rule]): [string, Rule] => [
    id,
    { ...rule, then: (c) => [...rule.then(c), set({ [field]: (c.self as Record<string, unknown>)[field] })] },
  ]);
  return {
    ...protocol,
    kinds: { ...protocol.kinds, server: { ...server, rules: Object.fromEntries(rules) } },
  };
}

const protocols = await allProtocols();

describe.each(Object.values(protocols).filter(({ kinds }) => 'client' in kinds))('$title', (protocol) => {
  testRandomRuns('is linearizable', RUNS.linearizability, ({ first, last }) => {
    let complete = 0;
    for (let seed = first; seed <= last; seed++) {
      const { calls, broken, isComplete, holds } = check(protocol, seed);
      // The published protocol is known to lose agreement, and promises nothing afterwards.
      if (protocol.unsafe?.includes('AGREE') && broken.includes('AGREE')) continue;
      expect(broken, `seed ${seed}`).toEqual([]);
      expect(holds, `seed ${seed}: ${JSON.stringify(calls)}`).toBe(true);
      if (isComplete) complete += 1;
    }
    // A history without replies proves nothing.
    expect(complete).toBeGreaterThanOrEqual((last - first) / 2);
  });

  it('is not linearizable if its servers acknowledge writes without applying them', () => {
    const faulty = losingWrites(protocol);
    expect([1, 2, 3, 4, 5].some((seed) => !check(faulty, seed).holds)).toBe(true);
  });
});

it.each([
  ['raft', 'SW-READ-CONFIRM'],
  ['raft', 'SW-READ-NOOP'],
  ['vr', 'VSW-LEASE'],
  ['pbft', 'BSW-REPLIES'],
])('%s is linearizable only with %s', (id, rule) => {
  const scene = scenesOf(protocols[id]!).find(({ off }) => off === rule)!;
  const holds = (isOn: boolean): boolean =>
    isLinearizable(callsIn(runOf(scene, isOn).branch.moments.map(({ world }) => world)));
  expect([holds(false), holds(true)]).toEqual([false, true]);
});

describe('a history', () => {
  const write = (value: string, from: number, to: number): Operation => ({ kind: 'write', value, from, to });
  const read = (value: string | undefined, from: number, to: number): Operation => ({
    kind: 'read',
    value,
    from,
    to,
  });

  it.each([
    ['a read after a write sees it', [write('1', 1, 2), read('1', 3, 4)], true],
    [
      'a read after a write sees the older value',
      [write('1', 1, 2), write('2', 3, 4), read('1', 5, 6)],
      false,
    ],
    ['a read beside a write sees either', [write('1', 1, 2), write('2', 3, 9), read('1', 4, 5)], true],
    ['seen, then unseen', [write('1', 1, 2), write('2', 3, 9), read('2', 4, 5), read('1', 6, 7)], false],
    ['an unanswered write may be seen', [write('1', 1, Infinity), read('1', 3, 4)], true],
    ['or not', [write('1', 1, Infinity), read(undefined, 3, 4)], true],
    ['nothing was written', [read('7', 3, 4)], false],
  ])('%s', (_, history, is) => {
    expect(linearization(history) !== undefined).toBe(is);
  });
});
