/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  firstRoles: 'There is no election: the replicas take turns as primary, and view 0 belongs to the first.',
  electionRule: 'NV.1',
  commitRule: 'CM.3',
  timeout: 'a request waits too long to be executed, and the backups time out',
  mustWait: 'With a smaller quorum, a lying replica could make the correct ones disagree.',
  majorityIsNotEnough: [
    'pbft-three-phases/committed',
    'Holding a PRE-PREPARE is not enough, because the primary may lie. A request is committed once f + 1 correct replicas have prepared it.',
  ],
  rules: {
    'PP.1 PP.2': [
      'pbft-three-phases/order',
      'The primary may lie, so this order is only a proposal until the backups have compared what they were told.',
    ],
    'PR.2': [
      'pbft-three-phases/quorum',
      'Any two such quorums share a correct replica, so no other request can be prepared at this sequence number in this view.',
    ],
    'CM.3': [
      'pbft-three-phases/good',
      'At least f + 1 correct replicas have prepared the request, so every view change hears of it.',
    ],
    'EX.1': [
      'pbft-three-phases/in-order',
      'All correct replicas execute the same requests in the same order, so their replies match.',
    ],
    'VC.1': [
      'pbft-new-view/suspect',
      'A faulty primary cannot be told from a slow one, so a request that takes too long is reason enough to replace it.',
    ],
    'VC.2': [
      'pbft-new-view/join',
      'Among f + 1 replicas one is correct, so the faulty ones alone cannot force a view change.',
    ],
    'NV.1': [
      'pbft-new-view/outcome',
      'The replicas take turns as primary, and any 2f + 1 of them report every committed request.',
    ],
    'NV.2 NV.3': [
      'pbft-new-view/proof',
      'The new primary may lie too, so each backup checks its choices against the signed VIEW-CHANGE messages.',
    ],
    'CK.2': [
      'pbft-forgetting/away',
      'Correct replicas are among those that vouch for the checkpoint, so its state can be trusted.',
    ],
    'CL.2': [
      'pbft-answers/quick',
      'At most f replicas lie, so f + 1 matching replies include a correct one.',
    ],
    'CL.2e': [
      'pbft-faster/less',
      'A tentative result can be rolled back unless a whole quorum has computed it.',
    ],
  },
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      'Crash the primary. Who notices, and how does the next view begin?',
      'Make the primary Byzantine. Can it get two correct replicas to execute different requests?',
      'Crash one backup after another. When do requests stop being executed?',
    ],
  },
};
