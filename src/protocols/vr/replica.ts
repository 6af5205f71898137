/** The replica of “Viewstamped Replication Revisited”: all its rules, in the order in which they are tried. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { batchRules } from './batches.ts';
import { epochRules, inEpochs } from './epochs.ts';
import { leaseLength, leaseRules } from './lease.ts';
import { duplicateRules, normalRules } from './normal-operation.ts';
import { recoveryRules } from './recovery.ts';
import { firstGroup } from './shared-steps.ts';
import { stateTransferRules } from './state-transfer.ts';
import { newReplica, type ReplicaState, type VrBody } from './state.ts';
import { batchText } from './text/batches.ts';
import { epochText } from './text/epochs.ts';
import { leaseText } from './text/lease.ts';
import { duplicateText, normalText } from './text/normal-operation.ts';
import { recoveryText } from './text/recovery.ts';
import { stateTransferText } from './text/state-transfer.ts';
import { viewChangeText } from './text/view-change.ts';
import { viewChangeRules } from './view-change.ts';

export const replica: Kind<ReplicaState, VrBody> = {
  letter: 'S',
  initial: (id, peers, options) => ({
    ...newReplica,
    members: firstGroup([id, ...peers].toSorted(), options),
  }),
  durable: () => ['nonce', 'promised', 'epoch', 'members', 'epochStart'],
  timers: (options) => ({
    patience: { min: Number(options.patience), max: 2 * Number(options.patience) },
    idle: Number(options.idle),
    lease: leaseLength(options),
  }),
  rules: inEpochs({
    ...withText(epochRules, epochText),
    ...withText(leaseRules, leaseText),
    ...withText(duplicateRules, duplicateText),
    ...withText(batchRules, batchText),
    ...withText(normalRules, normalText),
    ...withText(stateTransferRules, stateTransferText),
    ...withText(viewChangeRules, viewChangeText),
    ...withText(recoveryRules, recoveryText),
  }),
};
