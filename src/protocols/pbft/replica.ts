/** The PBFT replica: all its rules, in the order in which they are tried. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { catchUpRules } from './catch-up.ts';
import { checkpointRules } from './checkpoints.ts';
import { normalCaseRules } from './normal-case.ts';
import { earlyReplyRules } from './optimizations.ts';
import { requestRules } from './requests.ts';
import { newReplica, type PbftBody, type ReplicaState } from './state.ts';
import { catchUpText } from './text/catch-up.ts';
import { checkpointText } from './text/checkpoints.ts';
import { normalCaseText } from './text/normal-case.ts';
import { earlyReplyText } from './text/optimizations.ts';
import { requestText } from './text/requests.ts';
import { viewChangeText } from './text/view-change.ts';
import { viewChangeRules } from './view-change.ts';

export const replica: Kind<ReplicaState, PbftBody> = {
  letter: 'S',
  initial: () => newReplica,
  // Everything is durable: a replica that lost its state could contradict itself, and would count as faulty.
  durable: () => [...(Object.keys(newReplica) as (keyof ReplicaState)[]), 'started'],
  // A replica must be able to catch up before it suspects the primary.
  timers: ({ patience }) => ({ patience: Number(patience), status: Number(patience) / 4 }),
  rules: {
    ...withText(requestRules, requestText),
    ...withText(normalCaseRules, normalCaseText),
    ...withText(checkpointRules, checkpointText),
    ...withText(viewChangeRules, viewChangeText),
    ...withText(catchUpRules, catchUpText),
  },
};

/** The replica with both optimizations. */
export const optimizedReplica: Kind<ReplicaState, PbftBody> = {
  ...replica,
  rules: {
    ...replica.rules,
    ...withText(earlyReplyRules, earlyReplyText),
  },
};
