/** The coordinator and the participant: what each keeps on disk, its timers and its rules. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { coordinatorRules } from './coordinator.ts';
import { participantRules } from './participant.ts';
import {
  type CommitBody,
  type CoordinatorState,
  newCoordinator,
  newParticipant,
  type ParticipantState,
} from './state.ts';
import { coordinatorText } from './text/coordinator.ts';
import { participantText } from './text/participant.ts';

/** The duration of the transaction's work, as a fraction of the vote timeout. */
const WORK = 0.5;

export const coordinator: Kind<CoordinatorState, CommitBody> = {
  letter: 'C',
  single: true,
  initial: () => newCoordinator,
  durable: (isEnabled) => [
    'began',
    'isFinished',
    ...(isEnabled('TSW-DECISION-DISK') ? (['decision'] as const) : []),
  ],
  timers: ({ patience }) => ({
    start: Number(patience) * WORK,
    votes: Number(patience),
    repeat: Number(patience),
  }),
  rules: withText(coordinatorRules, coordinatorText),
};

/** A participant's timeout, as a multiple of the coordinator's. */
const TIMEOUT_FACTOR = 2;

export const participant: Kind<ParticipantState, CommitBody> = {
  letter: 'P',
  initial: () => newParticipant,
  durable: (isEnabled) => ['began', 'decision', ...(isEnabled('TSW-VOTE-DISK') ? (['vote'] as const) : [])],
  timers: ({ patience }) => ({ patience: Number(patience) * TIMEOUT_FACTOR }),
  rules: withText(participantRules, participantText),
};
