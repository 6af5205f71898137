/** The members and clients of the two-phase quorum write. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { queueRules } from './client-queue.ts';
import { FIRST } from './state.ts';
import { queueText } from './text/client-queue.ts';
import { coordinatorText } from './text/two-phase-client.ts';
import { memberText } from './text/two-phase-member.ts';
import { coordinatorRules } from './two-phase-client.ts';
import { memberRules } from './two-phase-member.ts';
import { cite, type TwoPhaseBody, type TwoPhaseClient, type TwoPhaseMember } from './two-phase-state.ts';

export const server: Kind<TwoPhaseMember, TwoPhaseBody> = {
  letter: 'S',
  initial: () => ({ held: FIRST, clock: 0, pending: [], readers: [], finishedWrites: [] }),
  durable: () => ['held', 'clock', 'pending', 'readers', 'finishedWrites'],
  timers: () => ({}),
  rules: withText(memberRules, memberText),
};

const { enqueue, resume } = withText(queueRules<TwoPhaseClient, TwoPhaseBody>(cite, 'patience'), queueText);

export const client: Kind<TwoPhaseClient, TwoPhaseBody> = {
  letter: 'C',
  initial: () => ({ seq: 0, now: null, queue: [], last: '', committed: {} }),
  durable: () => ['seq', 'now', 'queue', 'last', 'committed'],
  timers: ({ patience }) => ({ patience: Number(patience) }),
  rules: {
    'W.0': enqueue,
    ...withText(coordinatorRules, coordinatorText),
    'W.8': resume,
  },
};
