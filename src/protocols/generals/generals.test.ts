/** Tests the outcomes of the OM scenarios, and seven generals under various strategies. */
import { describe, expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { generals } from './generals.ts';
import { scenarios } from './scenarios.ts';

const six = 'C turns traitor and splits ATTACK to L1 L2 L3 else RETREAT';
const helper = 'L6 turns traitor and splits ATTACK to L1 L2 else RETREAT';

describe('OM scenarios', () => {
  it.each(scenarios)('$title ends as described', (scenario) => {
    const { run } = openScenario(generals, scenario);
    expect(latest(run).broken).toEqual([]);
    expect(generals.viewModel.faultBound?.(latest(run).world)?.says).toMatch(/\.$/);
    advance(run, 1000);
    const ends: Readonly<Record<string, readonly string[]>> = {
      s1: ['IC2'],
      rounds: ['IC1'],
      six: ['IC2'],
      hurts: ['IC2'],
    };
    expect(latest(run).broken.map(({ property }) => property)).toEqual(ends[scenario.id] ?? []);
  });
});

/**
 * OM(2) with seven generals: the strategies, the vector for L1 to L6 at every loyal lieutenant, and the
 * decision.
 */
const sevens: readonly {
  readonly id: string;
  readonly lies: readonly string[];
  readonly vector: string;
  readonly does: string;
  /** The message count; 156 if no general is silent. */
  readonly count?: number;
}[] = [
  { id: 'a', lies: [], vector: 'A A A A A A', does: 'ATTACK' },
  {
    id: 'b',
    lies: ['L5 turns traitor and flips', 'L6 turns traitor and flips'],
    vector: 'A A A A R R',
    does: 'ATTACK',
  },
  {
    id: 'c',
    lies: ['L5 turns traitor and says RETREAT', 'L6 turns traitor and says RETREAT'],
    vector: 'A A A A R R',
    does: 'ATTACK',
  },
  {
    id: 'd',
    lies: ['L5 turns traitor and is silent', 'L6 turns traitor and is silent'],
    vector: 'A A A A R R',
    does: 'ATTACK',
    count: 106,
  },
  { id: 'e', lies: [six, 'L6 turns traitor and flips'], vector: 'A A A R R A', does: 'ATTACK' },
  {
    id: 'h',
    lies: ['C turns traitor and splits ATTACK to L1 L2 L6 else RETREAT', helper],
    vector: 'A A R R R R',
    does: 'RETREAT',
  },
  {
    id: 'i',
    lies: [
      'C turns traitor and tells L1 ATTACK, L2 EAT, L3 NAP, L4 B, L5 K, L6 D',
      'L6 turns traitor and flips',
    ],
    vector: 'A EAT NAP B K A',
    does: 'RETREAT',
  },
  {
    id: 'j',
    lies: ['C turns traitor and is silent', 'L6 turns traitor and says ATTACK'],
    vector: 'R R R R R A',
    does: 'RETREAT',
    count: 150,
  },
];

describe('Seven generals, two traitors (BG-07)', () => {
  it.each(sevens)('case $id', ({ lies, vector, does, count = 156 }) => {
    const words = vector.replaceAll(/\bA\b/g, 'ATTACK').replaceAll(/\bR\b/g, 'RETREAT');
    const liars = lies.map((line) => line.split(' ')[0]!);
    const loyal = ['L1', 'L2', 'L3', 'L4', 'L5', 'L6'].filter((node) => !liars.includes(node));
    const nodes = { commander: 1, lieutenant: 6 };
    const run = startRun(generals, setupOf(generals, { nodes, options: { m: 2 }, held: true }));
    playLines(run, [
      ...lies,
      'finish',
      ...loyal.map((node) => `? votes of ${node} are ${words}`),
      `? the loyal decide ${does}`,
      `? ${count} messages were sent`,
    ]);
    expect(latest(run).broken).toEqual([]);
  });
});
