/** The tests of the stages about commitment and crashes. */
import type { Test } from '../exercise.ts';
import { type TestCluster, quorum } from '../testing/cluster.ts';
import {
  commitLog,
  copyLog,
  extendLog,
  HIGH_TERMS,
  LAG,
  LONG_LOG,
  raiseTerm,
  startBeforeTen,
  submitMany,
} from './large-moves.ts';
import {
  awaitStableLeader,
  awaitLeader,
  campaign,
  commandsOf,
  elect,
  expectApplied,
  loseContact,
  sendHeartbeats,
  replicate,
  startElection,
  stateOf,
  submit,
  randomFaults,
} from './moves.ts';
import { entriesOf } from './state.ts';

/** A new leader commits earlier entries only with one of its own, so it gets a command. */
function expectRecovery(c: TestCluster, commands: readonly string[], when: string): void {
  const leader = awaitStableLeader(c, when);
  const last = submit(c, leader);
  expectApplied(c, [...commands, last], `after ${leader} was given ${last}`);
}

function commitOne(c: TestCluster, among = c.running): { readonly leader: string; readonly command: string } {
  const leader = awaitStableLeader(c, 'after the start', among);
  const command = submit(c, leader);
  expectApplied(c, [command], `after the leader, ${leader}, was given it`, among);
  return { leader, command };
}

function commitWithBareMajority(c: TestCluster): void {
  c.crash(...c.ids.slice(c.majority));
  const { leader } = commitOne(c);
  c.crash(c.running.find((id) => id !== leader)!);
  const { commitIndex } = stateOf(c, leader);
  const command = submit(c, leader);
  c.expectNever(2, () =>
    stateOf(c, leader).commitIndex > commitIndex
      ? `${leader} committed ${command}, although no majority of the ${c.ids.length} servers is running.`
      : undefined,
  );
}

/** S3's request for a vote, which has been in flight, arrives. A voter that ignores it gets a copy after a timeout. */
function askLate(c: TestCluster, voter: string): void {
  const requests = c.messages('S3', voter);
  c.duplicate(requests);
  c.exchange([voter, 'S3'], () => c.deliver(requests));
  if (stateOf(c, voter).currentTerm >= stateOf(c, 'S3').currentTerm) return;
  loseContact(c, voter);
  c.exchange([voter, 'S3'], () => c.deliver(c.messages('S3', voter)));
}

/** S3 falls behind only after it has become a candidate, so no pre-vote can stop it. */
function overtakeCandidate(c: TestCluster): void {
  elect(c, 'S1');
  submit(c, 'S1');
  replicate(c, 'S1');
  startElection(c, 'S3');
  submit(c, 'S1');
  replicate(c, 'S1', ['S1', 'S2']);
  askLate(c, 'S2');
}

/** The leader, S1, takes commands that reach nobody. S2 takes over, and gets one of its own. */
function strandEntries(c: TestCluster, count: number): void {
  for (let i = 0; i < count; i++) submit(c, 'S1');
  sendHeartbeats(c, 'S1');
  elect(c, 'S2', c.others('S1'));
  submit(c, 'S2');
}

/** S1 has a stale entry after some shared ones. A leader that sends limited batches may check only the shared ones at first. */
function commitPastStaleEntry(c: TestCluster, shared: number): void {
  elect(c, 'S1');
  extendLog(c, 'S1', shared / 2);
  // S3 hears of the later commits when it may have only the first batch of their entries.
  extendLog(c, 'S1', shared / 2, c.others('S3'));
  copyLog(c, 'S1');
  strandEntries(c, 1);
  replicate(c, 'S2', c.others('S1'));
  elect(c, 'S3', c.others('S2'));
  replicate(c, 'S3', ['S1', 'S3']);
  commitLog(c, 'S3', ['S1', 'S3']);
}

/** The followers stop at different indexes, so the leader has to find the one that a majority has reached. */
function commitWithLaggards(c: TestCluster): void {
  elect(c, 'S1');
  extendLog(c, 'S1', 3, c.others('S5'));
  extendLog(c, 'S1', 6, c.others('S4', 'S5'));
  for (const [count, follower] of [
    [2, 'S2'],
    [9, 'S4'],
    [LAG - 20, 'S3'],
  ] as const) {
    extendLog(c, 'S1', count, ['S1', follower]);
    replicate(c, 'S1', ['S1', follower]);
  }
  commitLog(c, 'S1', c.others('S5'));
  commitLog(c, 'S1');
}

/** A leader inherits many entries that are not committed. They may be committed only with one of its own, and then must be. */
function commitOldEntries(c: TestCluster): void {
  elect(c, 'S1');
  submitMany(c, 'S1', LAG);
  sendHeartbeats(c, 'S1');
  elect(c, 'S3', c.others('S1'));
  elect(c, 'S1', c.others('S3'));
  copyLog(c, 'S1', c.others('S3'));
  commitLog(c, 'S1', c.others('S3'));
}

/** S3 stands for election with nine entries, and its voter, S2, has ten. */
function standWithShorterLog(c: TestCluster): void {
  elect(c, 'S1');
  extendLog(c, 'S1', 9 - entriesOf(stateOf(c, 'S1')).length);
  startElection(c, 'S3');
  submit(c, 'S1');
  replicate(c, 'S1', ['S1', 'S2']);
  askLate(c, 'S2');
}

/** S1 stands for election with entries of term 9, and its voter, S3, has one of a later term. */
function standWithOlderLog(c: TestCluster, stale: number, term: number): void {
  elect(startBeforeTen(c), 'S1');
  submitMany(c, 'S1', stale);
  sendHeartbeats(c, 'S1');
  raiseTerm(c, 'S2', term - 1);
  elect(c, 'S2', c.others('S1'));
  extendLog(c, 'S2', 1, c.others('S1'));
  campaign(c, 'S1', c.others('S2'));
}

/** Every server restarts with a long log in a high term, and has to apply all of it again. */
function restartWithLongLog(c: TestCluster): void {
  raiseTerm(c, 'S1', HIGH_TERMS.at(-1)!);
  elect(c, 'S1');
  extendLog(c, 'S1', LAG);
  c.restart(...c.ids);
  elect(c, 'S2');
  commitLog(c, 'S2');
}

/** S1 and S3 stand in the same term. S1 wins, and one of its voters restarts before S3's request arrives. */
function restartVoter(c: TestCluster, voter: string): void {
  startElection(c, 'S3');
  elect(c, 'S1', ['S1', 'S2']);
  c.restart(voter);
  askLate(c, voter);
}

/** S2 learns the term from the answer to an old heartbeat, so saving the term does not save its later vote. */
function voteInKnownTerm(c: TestCluster): void {
  elect(c, 'S2');
  replicate(c, 'S2');
  sendHeartbeats(c, 'S2');
  const heartbeats = c.messages('S2', 'S1');
  c.restart('S2');
  for (const id of ['S3', 'S1']) startElection(c, id);
  c.exchange(['S1', 'S2'], () => c.deliver(heartbeats));
  c.deliver(c.messages('S1', 'S2'));
  c.restart('S2');
  c.deliver(c.messages('S2', 'S1'));
  askLate(c, 'S2');
}

/** S1's log stays as long as it was, or gets shorter, when it takes the entry that S2 then commits. */
function restartAfterRepair(c: TestCluster, stale: number): void {
  elect(c, 'S1');
  strandEntries(c, stale);
  replicate(c, 'S2', ['S1', 'S2'], () => stateOf(c, 'S2').commitIndex > 0);
  c.restart('S1');
  campaign(c, 'S1', ['S1', 'S3']);
}

/** S3 acknowledges an entry of term 2. After a restart, it hears from the leader of term 1. */
function restartInNewTerm(c: TestCluster): void {
  elect(c, 'S1');
  submit(c, 'S1');
  sendHeartbeats(c, 'S1');
  const late = c.messages('S1', 'S3');
  elect(c, 'S2', ['S2', 'S3']);
  submit(c, 'S2');
  replicate(c, 'S2', ['S2', 'S3']);
  c.restart('S3');
  c.deliver(late);
}

export const commitTests: readonly Test[] = [
  {
    id: 'applies',
    kind: 'timed',
    title: 'Every server applies every command',
    play(c) {
      const { leader, command } = commitOne(c);
      expectApplied(
        c,
        [command, submit(c, leader), submit(c, leader)],
        `after the leader, ${leader}, was given it`,
      );
    },
  },
  {
    id: 'bare-majority',
    kind: 'timed',
    title: 'Commits with a majority, and not with less',
    play: commitWithBareMajority,
    variantsOn: { 4: [commitWithBareMajority] },
    large: { 5: [commitWithLaggards] },
  },
  {
    id: 'leads-again',
    kind: 'timed',
    title: 'The only server with a committed entry leads again',
    sizes: [3],
    play(c) {
      c.partition(['S3']);
      const { leader, command } = commitOne(c, ['S1', 'S2']);
      c.crash(...c.others(leader, 'S3'));
      c.heal();
      expectRecovery(c, [command], 'after S3 came back');
    },
  },
  {
    id: 'stale-candidate',
    kind: 'schedule',
    title: 'Elects no server that lacks a committed entry',
    play(c) {
      elect(c, 'S1');
      replicate(c, 'S1');
      for (let i = 0; i < 3; i++) submit(c, 'S1');
      elect(c, 'S2', c.others('S1'));
      submit(c, 'S2');
      replicate(c, 'S2', c.others('S1'));
      // S1 has the longer log, and later S3 has the shorter one.
      campaign(c, 'S1', quorum(c, 'S1', 'S3'));
      elect(c, 'S2');
      submit(c, 'S2');
      replicate(c, 'S2');
      submit(c, 'S2');
      replicate(c, 'S2', c.others('S3'));
      campaign(c, 'S3', quorum(c, 'S1', 'S3'));
    },
    variants: [overtakeCandidate],
    large: {
      3: [
        standWithShorterLog,
        ...HIGH_TERMS.map((term) => (c: TestCluster) => standWithOlderLog(c, 1, term)),
        (c) => standWithOlderLog(c, LAG, 10),
      ],
    },
  },
  {
    id: 'later-term-wins',
    kind: 'schedule',
    title: 'Elects a server whose log is shorter but more up to date',
    sizes: [3],
    play(c) {
      elect(c, 'S1');
      for (let i = 0; i < 3; i++) submit(c, 'S1');
      sendHeartbeats(c, 'S1');
      elect(c, 'S2', ['S2', 'S3']);
      submit(c, 'S2');
      replicate(c, 'S2', ['S2', 'S3']);
      c.dropAll();
      c.crash('S2');
      const when = 'of S2’s crash, although S1 should vote for S3, whose last entry has a later term';
      awaitLeader(c, when, c.running, stateOf(c, 'S3').currentTerm);
    },
  },
  {
    id: 'figure-8',
    kind: 'schedule',
    title: 'Survives Figure 8',
    play(c) {
      const [left, right] = [quorum(c, 'S1', 'S2'), quorum(c, 'S2', 'S3')];
      elect(c, 'S1', left);
      submit(c, 'S1');
      elect(c, 'S3', right);
      submit(c, 'S3');
      elect(c, 'S1', left);
      replicate(c, 'S1', left, () => stateOf(c, 'S1').commitIndex > 0);
      campaign(c, 'S3', right);
    },
    large: { 3: [commitOldEntries] },
  },
  {
    id: 'old-reply',
    kind: 'schedule',
    title: 'Counts no acknowledgment from an earlier term',
    sizes: [5],
    play(c) {
      elect(c, 'S1');
      replicate(c, 'S1');
      for (let i = 0; i < 4; i++) submit(c, 'S1');
      const hasAll = (): boolean => commandsOf(c, 'S2').length === 4;
      replicate(c, 'S1', ['S1', 'S2'], hasAll);
      // S1 gets one copy of the reply now, and the other in its next term as leader.
      const reply = c.messages('S2', 'S1').slice(-1);
      c.duplicate(reply);
      c.deliver(reply);
      const late = c.messages('S2', 'S1').slice(-1);
      elect(c, 'S3', ['S3', 'S4', 'S5']);
      submit(c, 'S3');
      replicate(c, 'S3', ['S1', 'S3']);
      elect(c, 'S1', ['S1', 'S4', 'S5']);
      submit(c, 'S1');
      replicate(c, 'S1', ['S1', 'S3']);
      c.deliver(late);
      replicate(c, 'S1', ['S1', 'S3']);
      campaign(c, 'S2', ['S2', 'S4', 'S5']);
    },
  },
  {
    id: 'stale-entry',
    kind: 'schedule',
    title: 'A follower commits no entry that the leader has not checked',
    sizes: [3],
    play: (c) => commitPastStaleEntry(c, 4),
    variants: [(c) => commitPastStaleEntry(c, 32)],
    large: { 3: [(c) => commitPastStaleEntry(c, LONG_LOG)] },
  },
  {
    id: 'commits-in-turmoil',
    kind: 'timed',
    title: 'Commits again after many leaders',
    play(c) {
      randomFaults(c, false);
      expectRecovery(c, [], 'after the network healed');
    },
  },
  { id: 'lost-entry', kind: 'search', title: 'Search for a lost entry', steps: 3_000 },
];

export const crashTests: readonly Test[] = [
  {
    id: 'power-cut',
    kind: 'timed',
    title: 'Keeps its commands when every server restarts',
    play(c) {
      const { command } = commitOne(c);
      c.restart(...c.ids);
      expectRecovery(c, [command], 'after the restart');
    },
  },
  {
    id: 'one-vote',
    kind: 'schedule',
    title: 'Votes once in a term, even across a restart',
    sizes: [3],
    play: (c) => restartVoter(c, 'S2'),
    variants: [(c) => restartVoter(c, 'S1'), voteInKnownTerm],
  },
  {
    id: 'keeps-entries',
    kind: 'schedule',
    title: 'Keeps an entry that it has counted or acknowledged',
    play(c) {
      elect(c, 'S1');
      for (const restarted of ['S2', 'S1']) {
        replicate(c, 'S1');
        const { commitIndex } = stateOf(c, 'S1');
        submit(c, 'S1');
        replicate(c, 'S1', quorum(c, 'S1', 'S2'), () => stateOf(c, 'S1').commitIndex > commitIndex);
        c.restart(restarted, ...quorum(c));
        campaign(c, 'S3', quorum(c, restarted, 'S3'));
        elect(c, 'S1');
      }
    },
    variants: [(c) => restartAfterRepair(c, 1), (c) => restartAfterRepair(c, 2), restartInNewTerm],
    large: { 3: [restartWithLongLog] },
  },
  {
    id: 'restarts-in-turmoil',
    kind: 'timed',
    title: 'Commits again after many restarts',
    play(c) {
      randomFaults(c, true);
      expectRecovery(c, [], 'after the last restart');
    },
  },
  { id: 'lost-in-crash', kind: 'search', title: 'Search for a crash that does harm', steps: 3_000 },
];
