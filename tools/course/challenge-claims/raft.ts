import { type ChallengeClaims, ofServers } from './claims.ts';

export const raft: ChallengeClaims = {
  'raft-one-leader/rivals': {
    visible: 'not at most one leader per term',
    harm: 'not at most one leader per term',
    turn: 'election safety',
    result: 'at most one leader per term',
  },
  'raft-log-repair/append': {
    visible: 'not (commands of S4 are X=3 Y=8 N=9 P=6 or entry 5 of S4 is L=0)',
    harm: 'entry 5 of S1 S2 S3 S5 is L=0 and not entry 5 of S4 is L=0 and not timeouts were 0 and not term of S4 is 2',
    turn: 'commands of S4 are X=3 Y=8 N=9 P=6 and not rejections of S4 are 0',
    result: 'entry 5 of every node is L=0',
  },
  'raft-best-leader/s1': {
    visible: 'entry 4 of every node is x',
    harm: 'entry 4 of every node is x',
    turn: 'entry 4 of S2 S3 S5 is e',
    result: `leader completeness and at least 3 of ${ofServers('entry 4 of # is e')}`,
  },
  'raft-clients/repeat': {
    visible: 'machine of S1 has X=3 and reply to C1 is X=4 and at-most-once execution is violated',
    harm: 'machine of S1 has X=3 and reply to C1 is X=4 and at-most-once execution is violated',
    turn: 'at-most-once execution and not (committed entries are 1 or committed entries are 2)',
    result: 'at-most-once execution and machine of S1 has X=4',
  },
  'raft-reading/stale': {
    visible: 'S1 is leader and machine of S1 has X=1 and (machine of S2 has X=2 or machine of S3 has X=2)',
    harm: 'S1 is leader and machine of S1 has X=1 and (machine of S2 has X=2 or machine of S3 has X=2)',
    turn: 'leader of term 1 is S1 and (C1 waits for a reply or C2 waits for a reply)',
    result: 'no stale reads',
  },
  'raft-snapshots/late': {
    visible: 'commitIndex of S1 is 2 and last index of S2 is 1 and (S2 is leader or S3 is leader)',
    harm: 'commitIndex of S1 is 2 and last index of S2 is 1 and (S2 is leader or S3 is leader)',
    turn: 'snapshot of S2 is 1 and last index of S2 is 2',
    result: 'leader completeness and entry 2 of S1 S2 is b=2',
  },
  'raft-membership/stride': {
    visible: 'not at most one leader per term and one vote per term',
    harm: 'not at most one leader per term and one vote per term',
    turn: `members of S3 S4 S5 are S1 S2 S3 + S1 S2 S3 S4 S5 and at least 1 of ${ofServers('# is candidate')}`,
    result: 'at most one leader per term',
  },
  'raft-figure-8/trap': {
    visible: `commit rule is violated and at least 3 of ${ofServers('entry 2 of # is c')}`,
    harm: `commit rule is violated and at least 3 of ${ofServers('entry 2 of # is c')}`,
    turn: `at least 3 of ${ofServers('entry 2 of # is b')} and exactly 0 of ${ofServers('commitIndex of # is 2')}`,
    result: `at least 3 of ${ofServers('entry 2 of # is c')} and commit rule and state machine safety`,
  },
};
