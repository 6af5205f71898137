/** Holds the valency figure to its definition, in random runs with every action that the page offers. */
// @module-tag search
import { expect } from 'vitest';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import { Rng } from '../../features/checker/logic/rng.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Action } from '../../engine/action.ts';
import { enabled, faults } from '../../engine/enabled.ts';
import { isActive, isPaused } from '../../engine/node-faults.ts';
import { initialWorld, perform } from '../../engine/perform.ts';
import { findInFlight, type World } from '../../engine/world.ts';
import type { BenOrState } from './ben-or-process.ts';
import { benOr } from './ben-or.ts';
import { valency } from './valency.ts';

const after = (world: World, action: Action) => perform(benOr, world, action).world;
const statesOf = ({ nodes }: World) => nodes.map(({ state }) => state as BenOrState);

/** The decisions in one random schedule, which may deliver any message at any time. */
function decidedInSomeSchedule(start: World, rng: Rng): string[] {
  let world = start;
  for (const { id: node } of start.nodes.filter(isPaused)) world = after(world, { kind: 'resume', node });
  while (world.inFlight.length > 0 && statesOf(world).some(({ decisions }) => decisions.length === 0))
    world = after(world, rng.pick(enabled(world))!);
  return statesOf(world).flatMap(({ decisions }) => decisions);
}

/** Tries ten schedules, and many more while a promised value has not been decided. */
function decidable(world: World, promised: readonly string[], rng: Rng): string[] {
  const values = new Set<string>();
  const isMissing = () => promised.some((value) => !values.has(value));
  for (let tries = 0; values.size < 2 && tries < (isMissing() ? 5000 : 10); tries++)
    for (const value of decidedInSomeSchedule(world, rng)) values.add(value);
  return [...values].sort();
}

function someFault(world: World, rng: Rng): Action {
  const [one, other] = rng.sample(world.nodes, 2);
  const node = one!.id;
  const rule = rng.pick(['OSW-MOST', 'OSW-WAIT'])!;
  const around = world.nodes.flatMap(({ id }) =>
    id === node ? [] : [[id, node] as const, [node, id] as const],
  );
  return rng.pick<Action>([
    ...rng.sample(faults(world), 3),
    { kind: one!.up ? 'crash' : 'restart', node },
    { kind: isActive(one!) ? 'pause' : one!.up ? 'resume' : 'restart', node },
    { kind: 'cut', links: [[node, other!.id]] },
    { kind: 'cut', links: around },
    { kind: 'heal' },
    {
      kind: 'switch',
      rule,
      on: world.off.includes(rule),
      ...(world.off.length === 1 && rng.chance(0.5) && { node }),
    },
    rng.pick<Action>([
      { kind: 'again' },
      { kind: 'disk', node, syncs: false },
      { kind: 'clock', node, rate: 2 },
      { kind: 'slow', links: around, by: 100 },
      { kind: 'network', loss: 0.2, duplication: 0.2 },
    ])!,
  ])!;
}

testRandomRuns('shows the decisions that some schedule reaches', RUNS.liveness, ({ first, last }) => {
  const verdicts = new Set<string>();
  for (let seed = first; seed <= last; seed++) {
    const rng = new Rng(seed);
    const options = { inputs: rng.pick(['0 1 1', '0 1 0', '1 0 0', '1 0 1', '0 0 1', '1 1 0'])! };
    const setup = setupOf(benOr, { nodes: { process: 3 }, seed, options });
    let world = after(initialWorld(benOr, setup), { kind: 'switch', rule: 'OSW-COIN', on: false });
    for (let step = 0; step < 25; step++) {
      world = after(world, (rng.chance(0.8) && rng.pick(enabled(world))) || someFault(world, rng));
      const { reachable, choices, late, isDecided, isUnknown } = valency(world)!;
      if (isDecided) break;
      const lossless = after(world, { kind: 'network', loss: 0, duplication: 0 });
      const where = `seed ${seed}, step ${step}`;
      // Only with a rule off at single processes may the figure leave a valency open.
      const mayBeUnknown = world.nodes.some((node) => node.faults?.off);
      if (isUnknown) expect(mayBeUnknown, where).toBe(true);
      else expect(reachable, where).toEqual(decidable(lossless, reachable, rng));
      for (const { message, reachable: promised } of rng.sample(choices, 1)) {
        expect(findInFlight(world, message)!.lost, where).toBe('');
        const clicked = [...late, message].reduce(
          (next, id) => after(next, { kind: 'deliver', message: id }),
          lossless,
        );
        if (promised.length > 0 || !mayBeUnknown)
          expect(promised, where).toEqual(decidable(clicked, promised, rng));
      }
      verdicts.add(reachable.join());
    }
  }
  expect([...verdicts]).toEqual(expect.arrayContaining(['0', '0,1', '1']));
});
