/** How a proposer makes sure that every learner hears of the chosen value. */
import { set, start, stop } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import { chosenAmong } from './learner.ts';
import {
  decided,
  DOUBLINGS,
  onMessage,
  onTimer,
  outcome,
  type Self,
  sendDecided,
  whenever,
} from './proposer-steps.ts';
import { learnersOf } from './roles.ts';
import type { Proposing, Vote } from './state.ts';

const SUCCESS = 'The Part-Time Parliament §2.3, step 5; Paxos Made Simple §2.3';

/** The chosen value according to its own count, as proposer or learner. */
const counted = (c: Self): Omit<Vote, 'from'> | undefined => decided(c) ?? chosenAmong(c.self.heard ?? [], c);

/** The learners that have not acknowledged the decision. */
const uninformedLearners = (c: Self): readonly NodeId[] =>
  learnersOf((kind) => c.idsOf(kind)).filter((id) => id !== c.id && !c.self.informedLearners.includes(id));

export const announcementRules = {
  'LR.2': whenever({
    cite: 'Paxos Made Simple §2.3: a distinguished learner',
    when: (c) =>
      c.self.phase === 'done' &&
      !c.self.hasAnnounced &&
      c.options.learn === 'distinguished' &&
      counted(c) !== undefined,
    then: (c) => [set<Proposing>({ hasAnnounced: true }), ...sendDecided(counted(c)!, uninformedLearners(c))],
  }),

  // Starts the timer for LR.4t, with a longer interval each time.
  'LR.4': whenever({
    cite: SUCCESS,
    when: (c) =>
      c.self.phase === 'done' &&
      c.self.own !== null &&
      !c.isRunning('patience') &&
      uninformedLearners(c).length > 0,
    then: ({ self }) => [start('patience', 2 ** Math.min(self.resent, DOUBLINGS))],
  }),

  'LR.4t': onTimer('patience', {
    cite: SUCCESS,
    when: (c) => c.self.phase === 'done',
    then: (c) => [
      set<Proposing>({ resent: c.self.resent + 1 }),
      ...sendDecided(outcome(c), uninformedLearners(c)),
    ],
  }),

  'LR.4k': onMessage('Known', {
    cite: SUCCESS,
    then: (c) => [
      set<Proposing>({
        informedLearners: c.self.informedLearners.includes(c.from)
          ? c.self.informedLearners
          : [...c.self.informedLearners, c.from],
      }),
      ...(c.self.phase === 'done' && uninformedLearners(c).every((id) => id === c.from)
        ? [stop('patience')]
        : []),
    ],
  }),
};
