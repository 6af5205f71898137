/** What explanations and the lab say about this protocol. */
import type { Teaching } from '../../engine/teaching.ts';

export const teaching: Teaching = {
  firstRoles: 'There is no election: the replicas take turns as primary, and view 0 belongs to the first.',
  electionRule: 'V.3',
  commitRule: 'N.5',
  majorityIsNotEnough: [
    'vr-which-log/counts',
    'They did not all log it in the same view, and a view change keeps only the log from the latest view.',
  ],
  rules: {
    'N.3 N.4': [
      'vr-primary/prepare',
      'The primary alone numbers the requests, which puts them in one order.',
    ],
    'N.5': [
      'vr-primary/enough',
      'Every view change hears from at least one of these replicas, so the request stays in the log.',
    ],
    'N.6 ST.4': [
      'vr-prepared/gap',
      'A replica that has fallen behind copies the missing requests from one that is up to date.',
    ],
    'V.1 V.1a V.1b': [
      'vr-primary-fails/start-view-change',
      'A replica leaves the old view before it reports its log, so the old primary cannot add to that log afterward.',
    ],
    'V.3': [
      'vr-primary-fails/which-log',
      'The replicas take turns as primary, and the logs of a majority include every committed request.',
    ],
    'V.4': [
      'vr-primary-fails/from',
      'The new primary’s log holds every committed request, so a backup can replace its own.',
    ],
    'R.1': [
      'vr-primary-fails/recovery',
      'It kept its log only in memory, so it must not take part until the others have told it what it forgot.',
    ],
    'R.3': [
      'vr-back-from-nothing/ask',
      'A majority includes a replica that knows the latest view, and that view’s primary has every committed request.',
    ],
    'E.2 E.3 E.5': [
      'vr-other-members/start-epoch',
      'The old group stops at the reconfiguration request, so only one group accepts requests at a time.',
    ],
    'CL.2': [
      'vr-primary/enough',
      'The primary acknowledges a write only after committing it, so the write survives any view change.',
    ],
  },
  lab: {
    scenarios: ['three', 'five'],
    prompts: [
      'Crash the primary. There is no election, so who takes over?',
      'Crash a backup and restart it. It has no disk. Where does its log come from?',
      'Isolate the primary, wait for the next view and reconnect it. What happens to its log?',
    ],
  },
};
