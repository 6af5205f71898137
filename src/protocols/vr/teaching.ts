/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import type { World } from '../../engine/world.ts';
import { deafLeader } from '../kit/one-way-links.ts';
import { replicaFacts } from './facts.ts';

const facts = declaredFacts({ server: replicaFacts });

/** The stall that one-way links to the primary cause. */
function limitation(world: World): string | undefined {
  const stall = deafLeader(facts, world);
  return stall && `${stall} This is a limit of the protocol: backups suspect only a primary that is silent.`;
}

export const teaching: Teaching = {
  failureTimer: 'patience',
  firstRoles: 'There is no election: the replicas take turns as primary, and view 0 belongs to the first.',
  electionRule: 'V.3',
  commitRule: 'N.5',
  majorityIsNotEnough: [
    'vr-primary-fails/which-log',
    'They did not all log it in the same view, and a view change keeps only the log from the latest view.',
  ],
  rules: {
    'N.3 B.1': [
      'vr-primary/prepare',
      'The primary alone numbers the requests, which puts them in one order.',
    ],
    'N.4': [
      'vr-primary/prepare',
      'A backup logs requests in the primary’s order and without gaps, so each PrepareOK also vouches for all earlier requests.',
    ],
    'N.5': [
      'vr-primary/enough',
      'Every view change hears from at least one of these replicas, so the request stays in the log.',
    ],
    'N.6': [
      'vr-primary/enough',
      'Within a view, a backup’s log is a prefix of the primary’s, so the primary’s commit-number applies to both.',
    ],
    'ST.1 ST.3 ST.4': [
      'vr-back-from-nothing/gap',
      'A log may have no gaps, so a replica that has fallen behind copies the missing requests from one in the current view.',
    ],
    'V.1a V.1b': [
      'vr-primary-fails/start-view-change',
      'A replica leaves the old view before it reports its log, so the old primary cannot add to that log afterward.',
    ],
    'V.1': [
      'vr-primary-fails/gone',
      'Silence is the only sign of a failed primary, and a mistaken timeout costs a view change but never a committed request.',
    ],
    'V.3': [
      'vr-primary-fails/which-log',
      'The replicas take turns as primary, and the logs of a majority include every committed request.',
    ],
    'V.4': [
      'vr-primary-fails/from',
      'The new primary’s log holds every request that was committed in earlier views, so a backup can replace its own.',
    ],
    'R.1': [
      'vr-primary-fails/recovery',
      'A replica keeps its log only in memory, so after a crash it must not take part until the others have told it what it forgot.',
    ],
    'R.3': [
      'vr-back-from-nothing/ask',
      'A majority includes a replica that knows the latest view, and that view’s primary has every committed request.',
    ],
    'E.1 E.2 E.3': [
      'vr-other-members/start-epoch',
      'The old group stops at the reconfiguration request, so only one group accepts requests at a time.',
    ],
    'E.5': [
      'vr-other-members/epoch',
      'A quorum of the new group has the log, so every view change there will find it without this replica.',
    ],
    'CL.2': [
      'vr-primary/enough',
      'A write is acknowledged only once a majority has logged it, so the write survives any view change.',
    ],
    'N.2': [
      'vr-primary/client-table',
      'A client that misses a reply asks again, and a second op-number would execute the request twice.',
    ],
    'N.3b': [
      'vr-primary/wishes',
      'Only the primary of a view that has started may number a request, or two requests could get the same op-number.',
    ],
    'N.4d': [
      'vr-primary/prepare',
      'The first PrepareOK may have been lost, and the primary may still need it to commit.',
    ],
    'N.7': [
      'vr-primary/enough',
      'Backups take silence for a failed primary, so an idle primary keeps sending, which also tells them what is committed.',
    ],
    'B.2': [
      'vr-faster/witnesses',
      'One round of messages can commit many requests, so the primary sends together those that arrived while it waited.',
    ],
    'ST.2': [
      'vr-back-from-nothing/mended',
      'A view change may have replaced everything after the commit-number, so the replica must ask for the log from there.',
    ],
    'V.2': [
      'vr-primary-fails/start-view-change',
      'The replica has left the old view, so the log that it reports holds everything that it will ever acknowledge there.',
    ],
    'R.2': [
      'vr-back-from-nothing/ask',
      'A recovering replica needs a majority’s word on the latest view, but only that view’s primary is sure to have the whole log.',
    ],
    'R.5': [
      'vr-back-from-nothing/ask',
      'A recovering replica can do nothing until enough others answer, and its request may have been lost or come during a view change.',
    ],
    'E.4': [
      'vr-other-members/epoch',
      'The new group may not have the log yet, so a replaced replica keeps offering it until a quorum has answered.',
    ],
    'E.7': [
      'vr-other-members/wish',
      'Quorums are counted within the group, so a replica outside it takes no part until a reconfiguration includes it.',
    ],
    'L.1 L.2 L.3': [
      'vr-faster/lease',
      'As long as clock drift stays within its bound, no later view can start while a majority honors the primary’s lease.',
    ],
    'L.4': [
      'vr-faster/lease',
      'A primary that holds no lease, or has not yet executed the operations of earlier views, could be missing a completed write.',
    ],
    'CL.3': [
      'vr-primary/client-table',
      'The primary may have changed, so the client asks every replica, under the same number so that a duplicate can be recognized.',
    ],
  },
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      { text: 'Crash the primary. There is no election, so who takes over?', steps: ['crash leader'] },
      {
        text: 'Crash a backup, wait for a few commands and restart it. It has no disk. Where does its log come from?',
        steps: ['crash follower', 'restart'],
      },
      {
        text: 'Cut the primary and a client off from the others. Once the next view has begun, heal the network. What happens to the old primary’s log?',
        steps: ['cut', 'heal'],
      },
      {
        text: 'Pause one backup after another. When does the primary stop committing? Then resume one.',
        steps: ['pause follower', 'pause follower', 'resume'],
      },
    ],
  },
  limitation,
};
