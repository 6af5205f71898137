/** Cross-checks the message-set search against unreduced search and against runs of the engine. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { countNaively } from '../../../../../tools/testing/naive-count.ts';
import type { Action } from '../../../../engine/action.ts';
import { enabled, forgeries } from '../../../../engine/enabled.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { allProtocols } from '../../../../protocols/index.ts';
import { pbft } from '../../../../protocols/pbft/pbft.ts';
import { after, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { corruptionsOf } from '../random/byzantine.ts';
import { canUseMessageSet } from './message-set.ts';
import { Rng } from '../rng.ts';
import {
  boundsOf,
  type Case,
  exhaust,
  firstOf,
  missingFrom,
  nodeStatesOf,
  outcomeOf,
  reachedBy,
} from '../../../../../tools/testing/models/harness.ts';
import { juryModel } from '../../../../../tools/testing/models/jury.ts';
import { paxosModel } from '../../../../../tools/testing/models/paxos.ts';
import { pbftModel } from '../../../../../tools/testing/models/pbft.ts';
import { twoPhaseModel } from '../../../../../tools/testing/models/two-phase-commit.ts';
import { nextMessageId } from '../random/trial.ts';

const crash = { crashes: 1 };

describe('where unreduced search finishes', () => {
  it.each<readonly [string, Protocol, Case]>([
    ['Paxos', paxosModel, { nodes: { proposer: 2, acceptor: 3 } }],
    ['Paxos with a crash', paxosModel, { nodes: { proposer: 2, acceptor: 2 }, bounds: crash }],
    ['Paxos with a learner', paxosModel, { nodes: { proposer: 1, acceptor: 3, learner: 1 } }],
    ['Paxos without promises', paxosModel, { nodes: { proposer: 2, acceptor: 2 }, off: ['KEEP-PROMISE'] }],
    [
      'two-phase commit with a crash',
      twoPhaseModel,
      { nodes: { coordinator: 1, participant: 2 }, bounds: crash },
    ],
    [
      'two-phase commit without ALL',
      twoPhaseModel,
      { nodes: { coordinator: 1, participant: 2 }, off: ['ALL'] },
    ],
  ])('reaches exactly the same node states, and with merging no fewer: %s', (_, protocol, given) => {
    const exact = reachedBy(protocol, 'unreduced', given);
    const { reached } = reachedBy(protocol, 'message-set', given);
    expect(exact.ending).toBe('exhausted');
    expect([missingFrom(reached, exact.reached), reached.size]).toEqual([0, exact.reached.size]);
    expect(missingFrom(reachedBy(protocol, 'merged', given).reached, exact.reached)).toBe(0);
  });

  it('unreduced search agrees with a naive count', { tags: 'slow' }, () => {
    const given: Case = { nodes: { coordinator: 1, participant: 2 }, bounds: crash };
    expect(exhaust(twoPhaseModel, 'unreduced', given).states).toBe(
      countNaively(twoPhaseModel, firstOf(twoPhaseModel, given), boundsOf(given)),
    );
  });
});

/** The protocol with timers that never start, which keeps its state space small. */
const withoutTimeouts = (protocol: Protocol): Protocol => ({
  ...protocol,
  kinds: Object.fromEntries(
    Object.entries(protocol.kinds).map(([name, kind]) => {
      const rules = Object.entries(kind.rules).map(([id, rule]): [string, typeof rule] => [
        id,
        { ...rule, then: (c) => rule.then(c).filter((effect) => effect.do !== 'start') },
      ]);
      return [name, { ...kind, rules: Object.fromEntries(rules) }];
    }),
  ),
});

const shipped = Object.values(await allProtocols()).filter((protocol) =>
  canUseMessageSet(protocol, firstOf(protocol, { nodes: protocol.searchClusters[0]! }).world),
);

describe.each(shipped.map((protocol) => [protocol.title, protocol] as const))('%s', (_, protocol) => {
  const nodes = protocol.searchClusters[0]!;

  it('loses no node state of one request without timeouts', { tags: 'slow' }, () => {
    const finite = withoutTimeouts(protocol);
    const exact = reachedBy(finite, 'unreduced', { nodes, states: 50_000 });
    for (const mode of ['message-set', 'merged'] as const) {
      // Tangaroa's leader appends every duplicate of a request, so its search needs the limit.
      const { reached } = reachedBy(finite, mode, { nodes, states: 30_000 });
      expect(missingFrom(reached, exact.reached)).toBe(0);
    }
  });
});

describe('every state of a random PBFT run is reached', { tags: 'slow' }, () => {
  it.each([
    ['in two views', { server: 3, client: 1 }, { epoch: 1 }],
    ['with a crash', { server: 4, client: 1 }, { epoch: 0, crashes: 1 }],
    ['with a constructed message', { server: 4, client: 1 }, { epoch: 0, lies: 1 }],
  ])('%s', (_, nodes, some) => {
    const bounds = boundsOf({ bounds: some });
    const first = firstOf(pbft, { nodes });
    const rng = new Rng(1);
    const visited = new Set<number>();
    for (let run = 0; run < 100; run++) {
      let moment = first;
      const take = (action: Action | undefined): void => {
        const next = action && after(pbft, moment, action, 'user');
        if (
          next?.world.nodes.every(
            (node) => (pbft.viewModel.nodeDisplay(node, next.world).epoch?.number ?? 0) <= bounds.epoch,
          )
        )
          moment = next;
        visited.add(nodeStatesOf(moment.world));
      };
      if (bounds.lies > 0) rng.pick(corruptionsOf(pbft, first.world))!.forEach(take);
      take(pbft.requests({ ...first.world, now: 7 })[0]);
      const faultAt = rng.below(30);
      for (let step = 0; step < 90; step++) {
        const [node = rng.pick(first.world.setup.cluster.ids)!] = Object.keys(moment.world.byzantine);
        if (step === faultAt && bounds.crashes > 0)
          for (const kind of ['crash', 'restart'] as const) take({ kind, node });
        if (step === faultAt && bounds.lies > 0) {
          const { text, to: receivers } = rng.pickBy(
            forgeries(pbft, moment.world, node),
            ({ type }) => type,
          )!;
          const to = rng.pick(receivers)!;
          const message = nextMessageId(moment.world, node, to);
          take({ kind: 'forge', node, to, text });
          take({ kind: 'deliver', message });
        }
        const able = enabled(moment.world);
        take(rng.pick(rng.chance(0.7) ? able.filter(({ kind }) => kind === 'deliver') : able));
      }
    }
    expect(visited.size).toBeGreaterThan(200);
    const { reached, ending } = reachedBy(pbft, bounds.lies > 0 ? 'merged' : 'message-set', {
      nodes,
      bounds,
    });
    expect([ending, missingFrom(reached, visited)]).toEqual(['exhausted', 0]);
    if (bounds.lies === 0)
      expect(missingFrom(reachedBy(pbft, 'merged', { nodes, bounds }).reached, reached)).toBe(0);
  });
});

describe('violations', () => {
  const two = { proposer: 2, acceptor: 3 };
  it.each<readonly [string, Protocol, Case, number]>([
    ['quorums of 1', paxosModel, { nodes: two, options: { quorum: 1 } }, 8],
    ['quorums of 2 in 4', paxosModel, { nodes: { ...two, acceptor: 4 }, options: { quorum: 2 } }, 14],
    ['proposers that do not adopt', paxosModel, { nodes: two, off: ['ADOPT'] }, 14],
    ['broken promises', paxosModel, { nodes: two, off: ['KEEP-PROMISE'] }, 14],
    ['one vote too few', twoPhaseModel, { nodes: { coordinator: 1, participant: 3 }, off: ['ALL'] }, 6],
    ['PBFT without the commit phase', pbftModel, { nodes: { replica: 4 }, off: ['COMMIT'] }, 13],
    ['PBFT with quorums of 2f', pbftModel, { nodes: { replica: 4 }, off: ['QUORUM'] }, 11],
    ['PBFT that forgets what was prepared', pbftModel, { nodes: { replica: 4 }, off: ['KEEP'] }, 25],
  ])('are noticed with merging, and reproduced without it: %s', (_, protocol, given, length) => {
    expect(exhaust(protocol, 'merged', given).explored().complete).toBe(false);
    const { actions, property } = exhaust(protocol, 'message-set', given).find!;
    expect(actions.filter(({ kind }) => kind !== 'switch')).toHaveLength(length);
    const last = actions.reduce(
      (moment, action) => after(protocol, moment, action, 'user'),
      firstOf(protocol, given),
    );
    expect(last.broken.map((one) => one.property)).toContain(property);
  });

  const nodes = { juror: 3 };

  it('that the engine cannot reproduce are dropped, and the search goes on', () => {
    const search = exhaust(juryModel, 'message-set', { nodes, isSought: (id) => id === 'JOINED' });
    expect([search.find, search.explored().complete]).toEqual([undefined, false]);
    expect(exhaust(juryModel, 'message-set', { nodes }).find).toMatchObject({ property: 'ENDLESS' });
  });

  it('that were dropped are ruled out by per-message search before the result is called complete', () => {
    const open = () => startRun(juryModel, setupOf(juryModel, { nodes }));
    const { ending, progress } = outcomeOf(juryModel, open, { seek: ['JOINED'], bounds: boundsOf({}) });
    expect(ending).toBe('exhausted');
    expect(progress.explored.exhaustive).toMatchObject({ model: 'per-message', complete: true });
  });
});
