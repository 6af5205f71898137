/**
 * Counts the basic protocol's states in three ways: the engine's search, an independent model and a formula.
 */
// @module-tag slow: it enumerates state spaces.
import { describe, expect, it } from 'vitest';
import { countStates } from '../../../tools/testing/naive-commit.ts';
import { search } from '../../../tools/testing/slow-checker.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Action } from '../../engine/action.ts';
import { enabled } from '../../engine/enabled.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import { twoPhaseCommit } from './two-phase-commit.ts';
import { commands } from './vocabulary.ts';

/**
 * The state count for n participants is a sum over four stages. Before the start, each intends yes or no (2).
 * Before the decision, each has Prepare in flight (2), Yes in flight or counted (2), or No in flight (1); all
 * counted is excluded. After commit, each has received it or not (2). After abort, each has 18 cases. If its
 * Yes was counted, Abort is in flight or delivered (2). Otherwise, with Abort in flight: Prepare in flight
 * (2), Yes (2) or No (2) in flight or delivered. With Abort delivered: Prepare in flight (2), or its reply in
 * flight or delivered after voting yes (2), no (2) or not at all (4). At least one must be in the case whose
 * delivered No caused the abort.
 */
const formula = (n: number): number => 2 ** n + (5 ** n - 1) + 2 ** n + (18 ** n - 17 ** n);

/** All deliveries, `begin` and `vote no`. */
function everything({ world }: Moment): readonly Action[] {
  const orders = world.nodes.flatMap(({ id, up }) =>
    up ? commands(world, id).map((command): Action => ({ kind: 'command', node: id, command })) : [],
  );
  return [...enabled(world), ...orders];
}

/** Also allows one permanent crash. */
const withOneCrash = (moment: Moment): readonly Action[] => [
  ...everything(moment),
  ...(moment.world.nodes.every(({ up }) => up)
    ? moment.world.nodes.map(({ id }): Action => ({ kind: 'crash', node: id }))
    : []),
];

const found = (participant: number, actions = everything) => {
  const { states, exhausted, found } = search(
    twoPhaseCommit,
    setupOf(twoPhaseCommit, {
      nodes: { coordinator: 1, participant },
      options: { acks: false, retry: false, timeouts: false },
      held: true,
    }),
    { actions },
  );
  return { states, exhausted, found };
};

describe('the states of the basic protocol', () => {
  it.each([
    [2, 67],
    [3, 1_059],
    [4, 22_111],
  ])('with %i participants number %i and are all safe', (participants, states) => {
    expect(found(participants)).toEqual({ states, exhausted: true, found: undefined });
    expect(countStates(participants)).toBe(states);
    expect(formula(participants)).toBe(states);
  });

  it('follow from the formula for five and six participants', () => {
    expect([5, 6].map(formula)).toEqual([472_899, 9_890_407]);
  });

  it.each([
    [2, 280],
    [3, 5_399],
  ])('with %i participants and one permanent crash number %i and are all safe', (participants, states) => {
    expect(found(participants, withOneCrash)).toEqual({ states, exhausted: true, found: undefined });
    expect(countStates(participants, { crash: true })).toBe(states);
  });
});
