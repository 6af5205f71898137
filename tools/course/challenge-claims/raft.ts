import { type ChallengeClaims, ofServers } from './claims.ts';

/** Two of these servers wear a crown of the same term. */
const twoCrowns = (...servers: readonly string[]): string =>
  `at least 2 of ${servers.map((id) => `(${id} is leader and ${id} won the same term as another server)`).join(' ')}`;

/** The client has just read X=1 from S1, although the other servers have overwritten it. */
const readsOldValue = (client: string): string =>
  `(${client} got the latest reply and not ${client} waits for a reply and reply to ${client} is X=1 and ${client} sends its requests to S1 and not latest committed write is X=1)`;

export const raft: ChallengeClaims = {
  'raft-one-leader/rivals': {
    visible: twoCrowns('S1', 'S2', 'S3'),
    harm: 'not at most one leader per term',
    turn: 'election safety',
    result: 'at most one leader per term and (leaders are 0 or leaders are 1)',
  },
  'raft-one-leader/rivals/2': {
    visible: 'S1 was elected and S3 was elected',
    harm: 'not at most one leader per term and one vote per term is violated and not restarts were 0',
    turn: 'one vote per term and S1 voted for S1 and S3 voted for S3',
    result: 'one vote per term and exactly 1 of (S1 was elected) (S3 was elected)',
  },
  'raft-log-repair/append': {
    visible: 'not (commands of S4 are X=3 Y=8 N=9 P=6 or entry 5 of S4 is L=0)',
    harm: 'entry 5 of S1 S2 S3 S5 is L=0 and not entry 5 of S4 is L=0 and not timeouts were 0 and not term of S4 is 2',
    turn: 'commands of S4 are X=3 Y=8 N=9 P=6 and not rejections of S4 are 0',
    result: 'entry 5 of every node is L=0',
  },
  'raft-best-leader/s1': {
    visible: 'not (entry 4 of S2 has term 2 or entry 4 of S3 has term 2 or entry 4 of S5 has term 2)',
    harm: `leader completeness is violated and exactly 0 of ${ofServers('entry 4 of # is e')}`,
    turn: 'entry 4 of S2 S3 S5 is e',
    result: `leader completeness and at least 3 of ${ofServers('entry 4 of # is e')}`,
  },
  'raft-best-leader/s1/2': {
    visible: 'entry 2 of S2 has term 1 and entry 2 of S3 has term 1',
    harm: 'leader completeness is violated and entry 2 of S1 has term 1 and entry 2 of S2 has term 1 and entry 2 of S3 has term 1',
    turn: 'entry 2 of S2 S3 is e and entry 2 of S1 has term 1 and not S1 is leader',
    result: 'leader completeness and entry 2 of S2 S3 is e',
  },
  'raft-clients/repeat': {
    visible: 'machine of S1 has X=3 and not C1 waits for a reply',
    harm: 'machine of S1 has X=3 and reply to C1 is X=4 and at-most-once execution is violated',
    turn: 'at-most-once execution and not (committed entries are 1 or committed entries are 2)',
    result: 'at-most-once execution and machine of S1 has X=4',
  },
  'raft-reading/stale': {
    visible: `${readsOldValue('C1')} or ${readsOldValue('C2')}`,
    harm: `S1 is leader and machine of S1 has X=1 and (${readsOldValue('C1')} or ${readsOldValue('C2')})`,
    turn: 'leader of term 1 is S1 and (C1 waits for a reply or C2 waits for a reply)',
    result: 'no stale reads',
  },
  'raft-snapshots/late': {
    visible:
      'commitIndex of S1 is 2 and ((S2 is leader and last index of S2 is 1) or (S3 is leader and last index of S3 is 1))',
    harm: 'commitIndex of S1 is 2 and last index of S2 is 1 and (S2 is leader or S3 is leader)',
    turn: 'snapshot of S2 is 1 and last index of S2 is 2',
    result: 'leader completeness and entry 2 of S1 S2 is b=2',
  },
  'raft-membership/stride': {
    visible: twoCrowns('S1', 'S2', 'S3', 'S4', 'S5'),
    harm: 'not at most one leader per term and one vote per term',
    turn: `members of S3 S4 S5 are S1 S2 S3 + S1 S2 S3 S4 S5 and at least 1 of ${ofServers('# is candidate')}`,
    result: 'at most one leader per term',
  },
  'raft-figure-8/trap': {
    visible: 'leader completeness is violated and committed entry 2 of a leader is c',
    harm: `commit rule is violated and at least 3 of ${ofServers('entry 2 of # is c')}`,
    turn: `((at least 3 of ${ofServers('entry 2 of # is b')}) or (at least 3 of ${ofServers('entry 2 of # is c')})) and exactly 0 of ${ofServers('commitIndex of # is 2')}`,
    result: `at least 3 of ${ofServers('entry 2 of # is c')} and commit rule and state machine safety and exactly 0 of ${ofServers('commitIndex of # is 2')}`,
  },
};
