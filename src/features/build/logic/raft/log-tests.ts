/** The tests of the stages about replication and log repair. */
import type { Test } from '../exercise.ts';
import { carries } from '../testing/carries.ts';
import { quorum, type TestCluster } from '../testing/cluster.ts';
import { copyLog, extendLog, LAG, startBeforeTen, submitMany } from './large-moves.ts';
import {
  awaitStableLeader,
  commandsOf,
  elect,
  expectLogs,
  expectRepair,
  lastingLeader,
  sendHeartbeats,
  replicate,
  restartsTimeout,
  stateOf,
  submit,
  randomFaults,
  suspendElections,
} from './moves.ts';
import { ELECTION, readCommand } from './state.ts';

/** The answer to a heartbeat arrives after the leader has taken a command, whose own messages are lost. */
function answerLate(c: TestCluster): void {
  elect(c, 'S1');
  replicate(c, 'S1');
  sendHeartbeats(c, 'S1');
  c.deliver(c.messages('S1', 'S2'));
  const first = submit(c, 'S1');
  c.deliver(c.messages('S2', 'S1'));
  c.dropAll();
  suspendElections(c);
  expectLogs(c, 'S1', [first, submit(c, 'S1')], 'after the last lost message');
}

/** S2 gets a command, and later an AppendEntries that another has overtaken. */
function appendLate(c: TestCluster): void {
  elect(c, 'S1');
  replicate(c, 'S1');
  submit(c, 'S2');
  submit(c, 'S1');
  sendHeartbeats(c, 'S1');
  const late = c.messages('S1', 'S2');
  submit(c, 'S1');
  replicate(c, 'S1');
  const { commitIndex } = stateOf(c, 'S2');
  c.deliver(late);
  if (stateOf(c, 'S2').commitIndex < commitIndex)
    c.fail(
      `An old message from S1 lowered S2’s commitIndex from ${commitIndex} to ${stateOf(c, 'S2').commitIndex}. A late or repeated message changes nothing.`,
    );
}

/** S2 acknowledges three commands. Its reply to the first arrives last. */
function acknowledgeLate(c: TestCluster): void {
  elect(c, 'S1');
  replicate(c, 'S1');
  const first = submit(c, 'S1');
  replicate(c, 'S1', ['S1', 'S2'], () => commandsOf(c, 'S2').includes(first));
  const late = c.messages('S2', 'S1');
  // The last entry may be sent again to describe the one before the next.
  const commands = [first, ...submitMany(c, 'S1', 2).slice(0, -1)];
  replicate(c, 'S1');
  expectLogs(c, 'S1', commandsOf(c, 'S1'), 'later');
  function expectNoneResent(steps: () => void, says: (command: string) => string): void {
    const sent = c.sentDuring('S1', 'S2', () => (steps(), sendHeartbeats(c, 'S1')));
    const resent = commands.find((name) => sent.some((one) => carries(one, readCommand(name))));
    if (resent !== undefined) c.fail(says(resent));
  }
  expectNoneResent(
    () => undefined,
    (command) =>
      `S1 keeps sending ${command} to S2, which has long had it. The reply says up to which index the logs match, and the leader sends from the index after it.`,
  );
  expectNoneResent(
    () => c.deliver(late),
    (command) =>
      `An old reply from S2 made S1 send ${command} again, although S2 had acknowledged it. A late or repeated message changes nothing, so matchIndex only grows.`,
  );
}

/** S3 misses many entries, and the first messages that it missed arrive when it has caught up. */
function lagUnderOneLeader(c: TestCluster): void {
  elect(c, 'S1');
  extendLog(c, 'S1', 9, c.others('S3'));
  const late = c.messages('S1', 'S3');
  extendLog(c, 'S1', LAG - 9, c.others('S3'));
  copyLog(c, 'S1');
  c.exchange(c.ids, () => c.deliver(late));
}

export const replicationTests: readonly Test[] = [
  {
    id: 'replicates',
    kind: 'timed',
    title: 'Copies commands to every log',
    play(c) {
      const leader = lastingLeader(c);
      const first = submit(c, leader);
      expectLogs(c, leader, [first], 'later');
      expectLogs(c, leader, [first, submit(c, leader), submit(c, leader)], 'later');
    },
  },
  {
    id: 'catches-up',
    kind: 'timed',
    title: 'A follower that was cut off catches up',
    play(c) {
      const leader = lastingLeader(c);
      c.partition(c.others(leader).slice(0, 1));
      const commands = [submit(c, leader), submit(c, leader)];
      c.wait(0.5);
      c.heal();
      expectLogs(c, leader, commands, 'after the partition healed');
    },
  },
  {
    id: 'unreliable',
    kind: 'timed',
    title: 'Copes with lost, repeated and reordered messages',
    play(c) {
      const leader = lastingLeader(c);
      c.setUnreliable(true);
      const commands = Array.from({ length: 4 }, () => {
        c.wait(0.2);
        return submit(c, leader);
      });
      c.wait(1);
      c.setUnreliable(false);
      expectLogs(c, leader, commands, 'after the last lost message');
    },
    variants: [answerLate, acknowledgeLate],
  },
  {
    id: 'late-append',
    kind: 'schedule',
    title: 'Survives a late AppendEntries and a command at a follower',
    play: appendLate,
    large: { 3: [(c) => appendLate(startBeforeTen(c, 8)), lagUnderOneLeader] },
  },
  {
    id: 'one-leader-logs',
    kind: 'search',
    title: 'Search for logs that disagree under one leader',
    steps: 1_000,
    prepare: (c) => elect(c, 'S1'),
    allows: (action) => action.kind !== 'fire' || action.timer !== ELECTION,
  },
];

/** S3 has missed two entries when S2 takes over. Its first refusal may arrive several times. */
function fillGap(c: TestCluster, repeats: number): void {
  elect(c, 'S1');
  submit(c, 'S1');
  submit(c, 'S1');
  replicate(c, 'S1', c.others('S3'));
  elect(c, 'S2', c.others('S1'));
  c.dropAll();
  if (repeats > 0) {
    sendHeartbeats(c, 'S2');
    c.deliver(c.messages('S2', 'S3'));
    const refusals = c.messages('S3', 'S2');
    for (let i = 0; i < repeats; i++) c.duplicate(refusals);
    c.deliver(c.messages('S3', 'S2'));
    c.dropAll();
  }
  suspendElections(c);
  expectRepair(c, 'S2');
}

/** S3 cannot take its new leader's entries yet, but has heard from that leader. */
function refuseAndWait(c: TestCluster): void {
  elect(c, 'S1');
  extendLog(c, 'S1', 2, c.others('S3'));
  elect(c, 'S2', c.others('S1'));
  const heartbeats = c.sentDuring('S2', 'S3', () => sendHeartbeats(c, 'S2'));
  if (!restartsTimeout(c, 'S3', heartbeats))
    c.fail(
      'S3 heard from S2, the leader of its term, but its election timeout ran on. A follower restarts its election timer even if its log does not match.',
    );
}

/** S1 keeps entries of its own while two other leaders come and go. */
function replaceEntries(c: TestCluster): void {
  const rest = c.others('S1');
  elect(c, 'S1');
  submit(c, 'S1');
  replicate(c, 'S1');
  for (let i = 0; i < 3; i++) submit(c, 'S1');
  for (const [old, leader] of [
    ['S1', 'S2'],
    ['S2', 'S3'],
  ] as const) {
    elect(c, leader, c.others(old));
    submit(c, leader);
    replicate(c, leader, rest);
  }
  elect(c, 'S2', c.others('S3'));
  c.dropAll();
  suspendElections(c);
  expectRepair(c, 'S2');
  submit(c, 'S2');
  expectRepair(c, 'S2');
}

/** S1 lacks many entries of its new leader, S3, and has even more others in their place. */
function repairLongLog(c: TestCluster): void {
  elect(c, 'S1');
  submitMany(c, 'S1', LAG + 9);
  sendHeartbeats(c, 'S1');
  elect(c, 'S2', c.others('S1'));
  extendLog(c, 'S2', LAG, c.others('S1'));
  elect(c, 'S3', c.others('S2'));
  copyLog(c, 'S3', c.others('S2'));
}

export const repairTests: readonly Test[] = [
  {
    id: 'fills-gap',
    kind: 'schedule',
    title: 'A new leader fills a short log',
    play: (c) => fillGap(c, 0),
    variants: [(c) => fillGap(c, 5), refuseAndWait],
  },
  {
    id: 'replaces',
    kind: 'schedule',
    title: 'A new leader replaces conflicting entries',
    play: replaceEntries,
    large: { 3: [(c) => replaceEntries(startBeforeTen(c, 7))] },
  },
  {
    id: 'longer-log',
    kind: 'schedule',
    title: 'A new leader repairs a log that is longer than its own',
    play(c) {
      elect(c, 'S1');
      replicate(c, 'S1');
      for (let i = 0; i < 2; i++) submit(c, 'S1');
      sendHeartbeats(c, 'S1');
      elect(c, 'S2', c.others('S1'));
      c.dropAll();
      suspendElections(c);
      // S1 acknowledges a heartbeat before the leader has anything to replace its entries with.
      c.wait(0.5);
      submit(c, 'S2');
      expectRepair(c, 'S2');
    },
    large: { 3: [repairLongLog] },
  },
  {
    id: 'old-leader',
    kind: 'schedule',
    title: 'Ignores a deposed leader',
    play(c) {
      elect(c, 'S1');
      replicate(c, 'S1');
      submit(c, 'S1');
      elect(c, 'S2', quorum(c, 'S2', 'S3'));
      submit(c, 'S2');
      replicate(c, 'S2', quorum(c, 'S2', 'S3'));
      sendHeartbeats(c, 'S1');
      c.deliver([...c.messages('S1', 'S3'), ...c.messages('S1', 'S2')]);
    },
  },
  {
    id: 'converges',
    kind: 'timed',
    title: 'Logs converge after many leaders',
    play(c) {
      randomFaults(c, false);
      const leader = awaitStableLeader(c, 'after the network healed');
      expectRepair(c, leader);
    },
  },
  { id: 'log-matching', kind: 'search', title: 'Search for logs that disagree', steps: 2_000 },
];
