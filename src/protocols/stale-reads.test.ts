/** Holds “No stale reads” to its plain definition, in runs with rules off and every kind of fault. */
import { expect } from 'vitest';
import { callsIn, isLinearizable } from '../../tools/testing/client-history.ts';
import { testRandomRuns } from '../../tools/testing/random-runs.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { Rng } from '../features/checker/logic/rng.ts';
import { act, advance, latest, type Run, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { type Action, linksBetween } from '../engine/action.ts';
import { faults } from '../engine/enabled.ts';
import { isActive } from '../engine/node-faults.ts';
import type { Protocol } from '../engine/protocol.ts';
import { nodesOf, type World } from '../engine/world.ts';
import { pbft } from './pbft/pbft.ts';
import { raft } from './raft/raft.ts';
import { vr } from './vr/vr.ts';
import { set } from '../engine/effect.ts';
import type { Rule } from '../engine/rule.ts';
import type { Machine } from './kit/machine.ts';

/** Its servers acknowledge X=3 and then forget it, so that reads become stale however they are served. */
function forgetful(protocol: Protocol): Protocol {
  const server = protocol.kinds.server!;
  const forget: Rule = {
    says: 'A server forgets a write.',
    cite: '',
    narrate: () => '',
    stimulus: { on: 'whenever' },
    when: ({ self }) => (self as Machine).machine.X === '3',
    then: () => [set({ machine: {} })],
  };
  return {
    ...protocol,
    kinds: { ...protocol.kinds, server: { ...server, rules: { forget, ...server.rules } } },
  };
}

function someFault(world: World, rng: Rng): Action {
  const server = rng.pick(nodesOf(world, 'server'))!;
  const node = server.id;
  const links = linksBetween(
    [node],
    world.setup.cluster.byKind.get('server')!.filter((id) => id !== node),
  );
  return rng.pick<Action>([
    ...rng.sample(faults(world), 2),
    { kind: isActive(server) ? 'pause' : server.up ? 'resume' : 'restart', node },
    { kind: 'cut', links },
    { kind: 'slow', links, by: 200 },
    { kind: 'clock', node, rate: 0.2 },
    { kind: 'disk', node, syncs: false },
    { kind: 'heal' },
  ])!;
}

function randomRun(protocol: Protocol, seed: number, off: string): Run {
  const rng = new Rng(seed);
  const nodes = { ...protocol.searchClusters[0], client: 3 };
  const run = startRun(protocol, setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) }));
  act(run, { kind: 'switch', rule: off, on: rng.chance(0.5) });
  advance(run, 400);
  for (let step = 0; step < 20; step++) {
    const { world } = latest(run);
    const client = rng.pick(nodesOf(world, 'client').filter(isActive));
    const command = rng.chance(0.5) ? 'X?' : `X=${rng.below(5)}`;
    act(
      run,
      client && rng.chance(0.8) ? { kind: 'command', node: client.id, command } : someFault(world, rng),
    );
    advance(run, world.now + rng.below(120), 200);
  }
  return run;
}

for (const [id, off, original] of [
  ['I13', 'SW-READ-CONFIRM', raft],
  ['LATEST', 'VSW-LEASE', vr],
  ['READ', 'BSW-FIRST', pbft],
] as const)
  testRandomRuns(
    `${id} is violated exactly when the clients’ history is not linearizable`,
    { all: 60, quick: 15 },
    ({ first: firstSeed, last }) => {
      const protocol = forgetful(original);
      const verdicts = new Set<boolean>();
      for (let seed = firstSeed; seed <= last; seed++) {
        const run = randomRun(protocol, seed, off);
        const { moments } = run.branch;
        const holdsThrough = (index: number, ...more: World[]) =>
          isLinearizable(callsIn([...moments.slice(0, index + 1).map(({ world }) => world), ...more]));
        const first = moments.find(({ broken }) => broken.some(({ property }) => property === id));
        verdicts.add(!first);
        expect(holdsThrough((first?.index ?? moments.length) - 1), `seed ${seed}`).toBe(true);
        if (!first) continue;
        // An answer that is judged as it leaves its server must be wrong once it has arrived.
        const rest: Run = { protocol, branch: { id: 1, moments: [first], forked: undefined } };
        for (const { id: node, up } of nodesOf(first.world, 'client'))
          if (!up) act(rest, { kind: 'restart', node });
        for (const { id: message, body, sentAt } of first.world.inFlight)
          if (body.type === 'ClientReply' && sentAt === first.world.now)
            act(rest, { kind: 'deliver', message });
        expect(holdsThrough(first.index, latest(rest).world), `seed ${seed}`).toBe(false);
      }
      expect(verdicts.size).toBe(2);
    },
  );
