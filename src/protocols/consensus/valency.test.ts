/** Checks the valency figures by enumerating every delivery order. */
import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { act, latest, type Run, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { World } from '../../engine/world.ts';
import { benOr } from './ben-or.ts';
import type { BenOrState } from './ben-or-process.ts';
import { afterFirstRound } from './configurations.ts';
import { valency } from './valency.ts';

const reachableDecisions = (world: World) => valency(world)!.reachable;

function begin(inputs: string, seed = 1, coin = false): Run {
  const run = startRun(benOr, setupOf(benOr, { nodes: { process: 3 }, seed, options: { inputs } }));
  if (!coin) act(run, { kind: 'switch', rule: 'OSW-COIN', on: false });
  return run;
}
const isDecided = ({ nodes }: World): boolean =>
  nodes.some(({ state }) => (state as BenOrState).decisions.length > 0);

it.each([
  ['0 0 0', '0'],
  ['0 0 1', '0'],
  ['0 1 0', '0 or 1'],
  ['0 1 1', '0 or 1'],
  ['1 0 0', '0 or 1'],
  ['1 0 1', '0 or 1'],
  ['1 1 0', '1'],
  ['1 1 1', '1'],
])('inputs %s can lead to %s', (inputs, ends) => {
  expect(reachableDecisions(latest(begin(inputs)).world).join(' or ')).toBe(ends);
});

it('one delivery order in four stays bivalent for another round', () => {
  const { world } = latest(begin('0 1 1'));
  const rounds = [...afterFirstRound(world)];
  expect(rounds).toHaveLength(64);
  expect(rounds.filter((after) => !isDecided(after) && reachableDecisions(after).length === 2)).toHaveLength(
    16,
  );
  const { initialStates } = valency(world)!;
  expect(initialStates.map(({ bivalentChance: open }) => open)).toEqual([
    0,
    0,
    1 / 4,
    1 / 4,
    1 / 4,
    1 / 4,
    0,
    0,
  ]);
});

it('random delivery reaches a decision in 2.23 rounds on average', () => {
  /** Tracks the probability of each round-start state, which the preferred values identify. */
  const says = (world: World): string => world.nodes.map(({ state }) => (state as BenOrState).says).join(' ');
  const after: Record<string, readonly string[]> = {};
  let open = new Map([['0 1 1', 1]]);
  let rounds = 0;
  for (let n = 0; n < 20; n++) {
    const next = new Map<string, number>();
    for (const [inputs, chance] of open) {
      rounds += chance;
      after[inputs] ??= [...afterFirstRound(latest(begin(inputs)).world)].flatMap((world) =>
        isDecided(world) ? [] : [says(world)],
      );
      for (const said of after[inputs]) next.set(said, (next.get(said) ?? 0) + chance / 64);
    }
    open = next;
  }
  expect(rounds).toBeCloseTo(2.2311, 4);
});

it('the coin soon defeats an adversarial schedule', () => {
  const round = [
    'P1 hears Report from P2',
    'P2 hears Report from P1',
    'P3 hears Report from P2',
    'P1 hears Proposal from P2',
    'P2 hears Proposal from P3',
    'P3 hears Proposal from P1',
  ];
  const lasted = Array.from({ length: 100 }, (_, seed) => {
    const run = begin('0 1 1', seed, true);
    let rounds = 0;
    while (!isDecided(latest(run).world)) {
      playLines(run, round);
      rounds += 1;
    }
    return rounds;
  });
  expect(Math.max(...lasted)).toBeGreaterThan(3);
  expect(lasted.reduce((sum, one) => sum + one) / lasted.length).toBeLessThan(4);
});
