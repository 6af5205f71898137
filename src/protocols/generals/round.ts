/** Synchronous rounds: all generals start their timers together, and each timeout starts the next round. */
import { note, set, start } from '../../engine/effect.ts';
import type { Body, World } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import type { RoundState } from './state.ts';

/** The round length in virtual ms. */
const ROUND = 100;
/** The delay before round 1, as a fraction of a round. */
const START_DELAY = 0.3;

/** The synchrony assumption: latency is always shorter than a round. */
export const synchronousNetwork: World['network'] = {
  latencyMin: 55,
  latencyMax: 90,
  loss: 0,
  duplication: 0,
};

export const clock = (): Readonly<Record<string, number>> => ({ round: ROUND });

/** The rules for startup and restart. Their ids follow `OM` or `SM`. */
export const bootRules = <S extends RoundState, B extends Body>() => {
  const { onBoot } = bareRulesFor<S, B>();
  return {
    '.0': onBoot({
      cite: 'BGP §1 and §6: clocks for A3',
      when: ({ self }) => self.round === 0,
      then: () => [start('round', START_DELAY)],
    }),

    // It has missed a round, so it already counts as one of the m traitors. Silence is one thing that a traitor
    // may do.
    '.0b': onBoot({
      cite: 'BGP §1: a failed general counts as a traitor',
      then: () => [set<S>({ hasMissedRounds: true } as Partial<S>), note('sleeps')],
    }),
  };
};
