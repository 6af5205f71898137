/** Switches that disable parts of PBFT. */
import type { RuleSwitch } from '../../engine/protocol.ts';

export const switches: Readonly<Record<string, RuleSwitch>> = {
  'BSW-PHASES': {
    says: 'Replicas execute on the PRE-PREPARE, without waiting for PREPAREs or COMMITs.',
    rules: ['PP.2'],
    breaks: ['AGREE', 'RESULT', 'TOLD'],
  },
  'BSW-ONE': {
    says: 'A backup accepts a second PRE-PREPARE for the same view and sequence number.',
    rules: ['PP.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-WINDOW': {
    says: 'A backup accepts sequence numbers above the high water mark.',
    rules: ['PP.1', 'PP.2'],
    breaks: [],
    stalls:
      'A faulty primary could use up the sequence numbers by assigning a very large one, and nothing is executed across the gap.',
  },
  'BSW-PREPARED': {
    says: 'A replica is prepared with f PREPAREs instead of the rest of a quorum.',
    rules: ['PR.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-COMMIT': {
    says: 'A replica executes as soon as it is prepared.',
    rules: ['PR.2'],
    breaks: ['AGREE', 'RESULT', 'TOLD'],
  },
  'BSW-COMMITTED': {
    says: 'A replica executes with f + 1 COMMITs instead of a quorum.',
    rules: ['CM.3'],
    breaks: ['AGREE', 'RESULT', 'TOLD'],
  },
  'BSW-TURN': {
    says: 'A replica executes committed requests out of order.',
    rules: ['EX.1'],
    breaks: ['RESULT', 'TOLD'],
  },
  'BSW-ONCE': {
    says: 'A repeated request is executed again.',
    rules: ['RQ.1', 'EX.1'],
    breaks: ['ONCE', 'TOLD'],
  },
  'BSW-REPLIES': {
    says: 'A client accepts the first reply.',
    rules: ['CL.2'],
    breaks: ['TOLD'],
  },
  'BSW-STABLE': {
    says: 'One CHECKPOINT message makes a checkpoint stable.',
    rules: ['CK.2'],
    breaks: ['RESULT'],
  },
  'BSW-JOIN': {
    says: 'A replica joins a view change only when its own timer expires.',
    rules: ['VC.2'],
    breaks: [],
    stalls:
      'A replica that waits for no request has no timer running. Unless it follows f + 1 others, they may never collect the quorum of VIEW-CHANGE messages that the next view needs.',
  },
  'BSW-DOUBLE': {
    says: 'The view-change timeout never doubles.',
    rules: ['VC.4'],
    breaks: [],
    stalls:
      'If messages are slower than the timeout allows, every view is abandoned before it executes a request. Only a growing timeout eventually outlasts the delay.',
  },
  'BSW-CARRY': {
    says: 'VIEW-CHANGE messages omit the prepared certificates.',
    rules: ['VC.1', 'VC.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-VIEW': {
    says: 'A new view starts with f + 1 VIEW-CHANGE messages instead of a quorum.',
    rules: ['NV.1', 'NV.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-HIGHEST': {
    says: 'A new view keeps the prepared certificate from the lowest view.',
    rules: ['NV.1', 'NV.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-NULL': {
    says: 'A new view does not fill gaps with the null request.',
    rules: ['NV.1', 'NV.2'],
    breaks: [],
    stalls:
      'Requests are executed in the order of their sequence numbers. A gap holds up every later request, so the backups time out and replace one primary after another.',
  },
  'BSW-CHECK': {
    says: 'A backup does not recompute the PRE-PREPAREs in a NEW-VIEW.',
    rules: ['NV.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-PROOF': {
    says: 'A backup does not verify the VIEW-CHANGE messages in a NEW-VIEW.',
    rules: ['NV.2'],
    breaks: ['AGREE', 'RESULT'],
  },
  'BSW-EARLY': {
    says: 'A client accepts f + 1 tentative or read-only replies instead of a quorum.',
    rules: ['CL.2e'],
    breaks: ['TOLD', 'READ'],
  },
  'BSW-FIRST': {
    says: 'A replica answers a read before executing all that it has prepared.',
    rules: ['EA.3'],
    breaks: ['READ'],
  },
};
