/** Conformance tests for every registered protocol. */
// @module-tag search
import { describe, expect, it } from 'vitest';
import { RUNS, testRandomRuns } from '../../tools/testing/random-runs.ts';
import { runOf, scenesOf } from '../../tools/testing/scenes.ts';
import { shrink } from '../simulator/drivers/shrink.ts';
import { faultRatesOf, randomWalk } from '../simulator/drivers/random-walk.ts';
import { mixedOptions } from '../features/checker/logic/models.ts';
import { replay } from '../simulator/drivers/replay.ts';
import { act, advance, latest, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { fingerprint } from '../engine/fingerprint.ts';
import { initialWorld, perform } from '../engine/perform.ts';
import type { Violation } from '../engine/property.ts';
import type { Protocol } from '../engine/protocol.ts';
import { roll } from '../engine/random.ts';
import type { Moment } from '../simulator/timeline/timeline.ts';
import { userActionsOf, readUserActions, writeUserActions } from '../simulator/timeline/user-actions.ts';
import { allProtocols } from './index.ts';

/** The rules fired in scenes with all switches on. Scenes cover the rules that random runs rarely reach. */
const firedInScenes = (protocol: Protocol): readonly string[] =>
  scenesOf(protocol)
    .filter(({ off }) => off === undefined)
    .flatMap((scene) => runOf(scene).branch.moments.flatMap(({ fired }) => fired.map(({ rule }) => rule)));

/** The boot rules, which fire before a random run's first step. */
function firedAtStart(protocol: Protocol): readonly string[] {
  const world = initialWorld(protocol, setupOf(protocol, { nodes: protocol.searchClusters[0]! }));
  return world.nodes.flatMap(({ id: node }) => {
    const down = perform(protocol, world, { kind: 'crash', node }).world;
    return perform(protocol, down, { kind: 'restart', node }).fired.map(({ rule }) => rule);
  });
}

/** Makes one random run with every fault that the protocol tolerates, and returns the shortened trace if it violates a property. */
function counterexampleIn(
  protocol: Protocol,
  seed: number,
  visit?: (moment: Moment) => void,
): string | undefined {
  const nodes = protocol.searchClusters[(seed - 1) % protocol.searchClusters.length]!;
  const setup = setupOf(protocol, { nodes, seed, options: mixedOptions(protocol, seed) });
  const isUnexpected = ({ property }: Violation): boolean => !protocol.unsafe?.includes(property);
  const { last, actions } = randomWalk(protocol, setup, seed, 200, {
    faultRates: faultRatesOf(seed),
    until: (moment) => moment.broken.some(isUnexpected),
    ...(visit && { visit }),
  });
  const violation = last.broken.find(isUnexpected);
  if (!violation) return undefined;
  const shortest = shrink(protocol, latest(startRun(protocol, setup)), actions, violation.property);
  return `seed ${seed}: ${violation.says}\n${shortest.map((action) => JSON.stringify(action)).join('\n')}`;
}

describe.each(Object.values(await allProtocols()).map((each) => [each.title, each] as const))(
  '%s',
  (_, protocol) => {
    it('names a property and a rule for every switch, and has a scene without it', () => {
      const rules = Object.values(protocol.kinds).flatMap(({ rules: all }) => Object.keys(all));
      const without = scenesOf(protocol).map(({ off }) => off);
      for (const [id, { rules: weakened, breaks }] of Object.entries(protocol.switches)) {
        expect(rules, id).toEqual(expect.arrayContaining([...weakened]));
        expect(Object.keys(protocol.properties), id).toEqual(expect.arrayContaining([...breaks]));
        expect(without).toContain(id);
      }
    });

    testRandomRuns('violates no property', RUNS.safety, ({ first, last }) => {
      for (let seed = first; seed <= last; seed++) expect(counterexampleIn(protocol, seed)).toBeUndefined();
    });

    it('fires every rule in a scene or a random run', () => {
      const rules = Object.values(protocol.kinds).flatMap(({ rules: all }) => Object.entries(all));
      // Command rules are exempt, because some need a user.
      const silent = new Set(rules.filter(([, { stimulus }]) => stimulus.on !== 'command').map(([id]) => id));
      for (const id of [...firedAtStart(protocol), ...firedInScenes(protocol)]) silent.delete(id);
      for (let seed = 1; seed <= 150 && silent.size > 0; seed++)
        counterexampleIn(protocol, seed, ({ fired }) => fired.forEach(({ rule }) => silent.delete(rule)));
      expect([...silent]).toEqual([]);
    });

    it('reaches every coverage goal in a scene or a random run', () => {
      const open = new Set(Object.values(protocol.sometimes));
      const visit = ({ world, history }: Moment): void => {
        for (const goal of open) if (goal.test(world, history)) open.delete(goal);
      };
      for (const scene of scenesOf(protocol))
        if (open.size > 0) runOf(scene, true).branch.moments.forEach(visit);
      for (let seed = 1; seed <= 150 && open.size > 0; seed++) counterexampleIn(protocol, seed, visit);
      expect([...open].map(({ says }) => says)).toEqual([]);
    });

    testRandomRuns(
      'reproduces the same states when a link is replayed',
      { all: 40, quick: 4 },
      ({ first, last }) => {
        for (let seed = first; seed <= last; seed++) {
          const setup = setupOf(protocol, {
            nodes: protocol.searchClusters[0]!,
            seed,
            network: { loss: 0.1, duplication: 0.1 },
          });
          const run = startRun(protocol, setup);
          for (let n = 0; n < 12; n++) {
            advance(run, latest(run).world.now + 400 * roll(seed, n));
            const { world } = latest(run);
            const { ids } = world.setup.cluster;
            const node = ids[Math.floor(roll(seed, n, 5) * ids.length)]!;
            if (n % 3 === 0) for (const action of protocol.requests(world)) act(run, action);
            else if (n % 3 === 1)
              act(run, { kind: world.nodes.find(({ id }) => id === node)!.up ? 'crash' : 'restart', node });
            else if (world.inFlight[0])
              act(run, { kind: n % 2 ? 'drop' : 'duplicate', message: world.inFlight[0].id });
          }
          const again = startRun(protocol, setup);
          const text = writeUserActions(setup.cluster, userActionsOf(run.branch));
          expect(replay(again, readUserActions(setup.cluster, text))).toBeUndefined();
          expect(again.branch.moments.map(({ world }) => [world.now, fingerprint(world)])).toEqual(
            run.branch.moments
              .slice(0, again.branch.moments.length)
              .map(({ world }) => [world.now, fingerprint(world)]),
          );
          expect(again.branch.moments.length).toBeGreaterThan(20);
        }
      },
    );
  },
);
