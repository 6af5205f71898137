/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import { valueOf } from './facts.ts';
import type { PrePrepare } from './state.ts';

export const teaching: Teaching = {
  failureTimer: 'patience',
  firstRoles: 'There is no election: the replicas take turns as primary, and view 0 belongs to the first.',
  electionRule: 'NV.1',
  commitRule: 'CM.3',
  timeout: 'a request waits too long to be executed, and the backups time out',
  mustWait:
    'Any two quorums share a correct replica, so waiting for one keeps a liar from making the correct replicas disagree.',
  majorityIsNotEnough: [
    'pbft-three-phases/committed',
    'Holding a PRE-PREPARE is not enough, because the primary may lie. A request is committed once f + 1 correct replicas have prepared it in the same view.',
  ],
  proposalsIn(body) {
    if (body.type !== 'PrePrepare') return [];
    const { view, n, request } = body as PrePrepare;
    return [{ epoch: view, position: n, value: valueOf(request) ?? 'the null request' }];
  },
  rules: {
    'PP.1 PP.2': [
      'pbft-three-phases/order',
      'The primary may lie, so this order is only a proposal until the backups have compared what they were told.',
    ],
    'PR.2': [
      'pbft-three-phases/quorum',
      'The primary and the senders of the PREPAREs form a quorum. Any two quorums share a correct replica, so no other request can be prepared at this sequence number in this view.',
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
      'A faulty primary cannot be told from a slow one, so a request or a view change that takes too long is reason enough to try the next primary.',
    ],
    'VC.2': [
      'pbft-new-view/join',
      'Among f + 1 replicas at least one is correct, so the faulty ones alone cannot force a view change.',
    ],
    'NV.1': [
      'pbft-new-view/outcome',
      'The replicas take turns as primary, and for each committed request, any quorum includes a correct replica that has prepared it.',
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
      'pbft-one-lies/witnesses',
      'At most f replicas lie, so f + 1 matching replies include a correct one.',
    ],
    'CL.2e': [
      'pbft-faster/less',
      'A tentative result can be rolled back and a read-only one can be outdated, so the client needs a whole quorum to agree in one view.',
    ],
    'RQ.1': [
      'pbft-one-lies/witnesses',
      'A client that misses its replies asks again, and executing the request twice could change the result.',
    ],
    'RQ.2 RQ.3': [
      'pbft-new-view/suspect',
      'A replica that knows of a request expects it to be executed in time, so a faulty primary cannot ignore the request forever.',
    ],
    'RQ.4': [
      'pbft-new-view/suspect',
      'Timers do not survive a crash, and what the replica last sent may have been lost.',
    ],
    'VC.3': [
      'pbft-new-view/envelopes',
      'A faulty replica could invent a checkpoint or a prepared request, so each claim needs a valid certificate.',
    ],
    'VC.4': [
      'pbft-new-view/join',
      'A replica that timed out without waiting for a quorum would run ahead through views that nobody else joins.',
    ],
    'CU.1 CU.3': [
      'pbft-forgetting/away',
      'A quorum has committed something that this replica cannot execute yet, so messages to the replica may have been lost.',
    ],
    'CU.4': [
      'pbft-forgetting/away',
      'The receiver checks repeated messages as it would the originals, so a replica that is behind need not trust the sender.',
    ],
    'EA.1': [
      'pbft-faster/less',
      'Executing a prepared request saves a round of messages, and is safe because the replica can undo it and the client waits for a whole quorum.',
    ],
    'EA.2': [
      'pbft-faster/back',
      'A request that is only prepared may lose its sequence number in a view change.',
    ],
    'EA.3': [
      'pbft-faster/looking',
      'A read needs no sequence number, but the replica first executes every request that it has prepared, because one may be a completed write.',
    ],
    'CL.0r': [
      'pbft-faster/looking',
      'A read changes nothing, so it needs no sequence number as long as a whole quorum gives the same answer.',
    ],
    'CL.3': [
      'pbft-new-view/suspect',
      'The primary may be ignoring the request, and the backups can notice only if the client tells them.',
    ],
    'CL.3r': [
      'pbft-faster/read-quorum',
      'Concurrent writes or faulty replicas can keep the answers from matching, whereas an ordered request gets the same result at every correct replica.',
    ],
  },
  lab: {
    scenarios: ['four', 'seven'],
    prompts: [
      { text: 'Crash the primary. Who notices, and how does the next view begin?', steps: ['crash leader'] },
      {
        text: 'Make the primary Byzantine, so that it tells two stories. Can it get two correct replicas to execute different requests?',
        steps: ['turn leader'],
      },
      {
        text: 'Crash one backup after another. When do requests stop being executed? Then restart one.',
        steps: ['crash follower', 'crash follower', 'restart'],
      },
      {
        text: 'Cut the primary and a client off from the others. Once the next view has begun, heal the network. What has the old primary missed?',
        steps: ['cut', 'heal'],
      },
      {
        text: 'Crash a backup, wait for a few requests and restart it. How does it catch up?',
        steps: ['crash follower', 'restart'],
      },
    ],
  },
};
