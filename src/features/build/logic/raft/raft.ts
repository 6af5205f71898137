/** Build a Raft: the stages and their texts. */
import type { BuildExercise, Stage } from '../exercise.ts';
import { sourceAt } from '../staged-source.ts';
import { clientTests } from './client-tests.ts';
import { commitTests, crashTests } from './commit-tests.ts';
import { electionTests, heartbeatTests } from './election-tests.ts';
import { raftLemmas } from './lemmas.ts';
import { repairTests, replicationTests } from './log-tests.ts';
import { raftProtocol } from './protocol.ts';
import {
  COMMIT_STUBS,
  CRASH_STUBS,
  HEARTBEAT_STUBS,
  REFERENCE,
  REPAIR_STUBS,
  REPLICATION_STUBS,
  STARTER,
} from './sources.ts';
import { FIELDS } from './state.ts';
import { electionTimeoutOf } from './ticks.ts';

const stages: readonly Omit<Stage, 'reference'>[] = [
  {
    id: 'elections',
    title: 'Elections',
    heading: 'Elect at most one leader in each term',
    brief:
      'Every server runs this file, and they start as equals. They have to choose a leader, although messages may be lost, delayed or delivered twice.',
    tasks: [
      'When its `election` timer expires, a server becomes a candidate in the next term and asks for votes.',
      'A server votes at most once in a term, and restarts its timer when it does. It refuses a request from an earlier term.',
      'A candidate becomes leader with a majority: more than half of the servers, counting itself.',
      'A later term in any message makes the receiver a follower in that term.',
    ],
    hints: [
      'Every message handler begins alike: if the message’s term is later than `currentTerm`, adopt it, forget your vote and become a follower. Write that once, as a function.',
      'A timer expires only once. A candidate has to set `election` again, or a split vote is never repeated. A leader clears it, and sets it again when it steps down.',
      'A reply can arrive twice, or after its term has ended. Count it only if you are still a candidate and its term is `currentTerm`. Keep the voters in a set, and win when `votes.size > node.clusterSize / 2`.',
    ],
    lesson: 'raft-one-leader',
    stubs: {},
    tests: electionTests,
  },
  {
    id: 'heartbeats',
    title: 'Heartbeats',
    heading: 'Keep the leader in office',
    brief:
      'Your leader is deposed as soon as another server’s timer expires, because nobody hears from it. It has to show that it is alive, so that an election starts only when it is not.',
    tasks: [
      'From its election on, a leader sends `AppendEntries` to every peer whenever its `heartbeat` timer expires.',
      'A server that hears from the leader of its term is a follower, and restarts its `election` timer.',
      'A message from an earlier term is refused, and the reply tells the old leader the new term. It steps down, and needs its `election` timer again.',
    ],
    hints: [
      'Fill in `onHeartbeatTimeout`, and call it when a candidate wins. It has to set its own timer again.',
      'A leader that steps down must stop sending heartbeats, and needs its `election` timer back.',
      'A candidate can receive a heartbeat of its own term, which means that it has lost. It becomes a follower but keeps `votedFor`, because it has already voted in this term.',
    ],
    lesson: 'raft-one-leader',
    stubs: HEARTBEAT_STUBS,
    tests: heartbeatTests,
  },
  {
    id: 'replication',
    title: 'Replication',
    heading: 'Copy the leader’s log to every follower',
    brief:
      'Clients now send commands, which the figures call A1, B1 and so on. Every log has to end up with the same commands in the same order. In this stage, the first leader stays in office.',
    tasks: [
      'The leader appends `{ term, command }` to its `log`. A follower ignores commands.',
      '`AppendEntries` carries the entries that a follower may lack, and `prevLogIndex`, the index just before them.',
      'The reply says up to which index the logs now match. The leader keeps that in `matchIndex[peer]`, and sends from `nextIndex[peer]`, the index after it.',
      'Entries are sent again until they are acknowledged. A late or repeated message changes nothing.',
    ],
    hints: [
      'When a server becomes leader, set `nextIndex[peer]` to `log.length + 1` and `matchIndex[peer]` to 0. Let every heartbeat carry `log.slice(nextIndex[peer] - 1)`, and a lost message is repaired by the next one.',
      'Each entry of a message belongs at a fixed index: the first at `prevLogIndex + 1`. Append it only if the log is too short to have it. Do not cut the log back, because the message may be an old one.',
      'The leader cannot tell which request a reply answers. Let the reply say how far the logs match, `prevLogIndex + entries.length`, and set `matchIndex` and `nextIndex` from that. The reply may be an old one, so never lower `matchIndex`.',
    ],
    lesson: 'raft-replication',
    stubs: REPLICATION_STUBS,
    tests: replicationTests,
  },
  {
    id: 'log-repair',
    title: 'Log repair',
    heading: 'Repair the logs that earlier leaders left behind',
    brief:
      'Leaders now change. A new leader may find followers that lack entries, or that have entries of a deposed leader. It has to make their logs agree with its own, even if no new command arrives.',
    tasks: [
      '`AppendEntries` also carries `prevLogTerm`. A follower refuses it unless it has an entry of that term at `prevLogIndex`.',
      'After a refusal, the leader tries again from an earlier index.',
      'A follower deletes an entry that conflicts with a new one, and all that follow it.',
    ],
    hints: [
      'A heartbeat is an `AppendEntries` like any other, so it gets the same check. That is how a new leader discovers that a log differs.',
      'On a refusal in the current term, lower `nextIndex[from]` by one, but never below 1, and send again. A follower that refuses still restarts its `election` timer.',
      'Two entries conflict if they have the same index and different terms. Only then cut the log, with `log.length = index - 1`, and append the new entry.',
    ],
    lesson: 'raft-log-repair',
    stubs: REPAIR_STUBS,
    tests: repairTests,
  },
  {
    id: 'commitment',
    title: 'Commitment',
    heading: 'Commit an entry only when it is safe',
    brief:
      'So far, a new leader may overwrite any entry, so no server dares to apply one. Once an entry is committed, every later leader must have it, whichever servers fail.',
    tasks: [
      'The leader raises `commitIndex` to an entry that a majority stores, if no later leader can overwrite it. It tells the followers in `leaderCommit`.',
      'Every server calls `node.apply(command)` for the committed entries, in order and once each.',
      'A server votes only for a candidate whose log is at least as up to date as its own: its last entry has a later term, or the same term and no lower index.',
    ],
    hints: [
      'Send `lastLogIndex` and `lastLogTerm` with `RequestVote`. A committed entry is on a majority, so every candidate needs the vote of a server that has it.',
      'The leader counts itself and the peers whose `matchIndex` has reached an index, using only replies of its current term. A follower commits up to `leaderCommit`, but not beyond the last entry that this message has checked.',
      'An entry of an earlier term can be overwritten even when a majority stores it (Figure 8). Count copies only for entries of `currentTerm`. Committing one commits all before it.',
    ],
    lesson: 'raft-figure-8',
    stubs: COMMIT_STUBS,
    tests: commitTests,
  },
  {
    id: 'crashes',
    title: 'Crashes',
    heading: 'Survive a restart',
    brief:
      'Crashed servers now come back. A server restarts from `initialState`, with an empty state machine, and gets back only the fields that it has persisted. It must not break a promise that it made before the crash.',
    tasks: [
      "`node.persist('name', …)` writes the current values of those fields to disk. Later changes need another call.",
      'Persist a change before anyone relies on it, which is easiest in the handler that makes it. A crash happens only between handlers.',
    ],
    hints: [
      'Which of your messages are promises? A vote says “I will vote for nobody else in this term”, and an acknowledgment says “I have these entries”.',
      'Persist `currentTerm`, `votedFor` and `log`. Do not persist `lastApplied`: the state machine is empty after a restart, so the log has to be applied again.',
      'They change in five places: on a later term, when an election starts, when a vote is granted, when the leader takes a command, and when a follower takes entries.',
    ],
    lesson: 'raft-one-leader',
    stubs: CRASH_STUBS,
    tests: crashTests,
  },
  {
    id: 'clients',
    title: 'Clients',
    heading: 'Apply each command once, however often it is sent',
    brief:
      'The state machine is a ticket machine: `node.apply` returns the next ticket. A client that misses its reply sends the same command again, perhaps to another leader, and must get the same ticket.',
    tasks: [
      'A command is `{ client, seq }`. A client numbers its commands from 1, and sends the next only after a reply.',
      'When the leader has applied a command, it calls `node.reply(command, ticket)`.',
      'A repeated command is not applied again. If it is the client’s latest, it is answered again.',
    ],
    hints: [
      'Checking in `onCommand` is not enough, because the first copy may be in the log and not yet applied. Let the log hold both copies, and decide when they are applied.',
      'Add `sessions: {}` to the state, with the `seq` and the ticket of each client’s last applied command. Every server keeps it, so that a new leader has it too.',
      'Apply a command only if its `seq` is higher than the session’s, and reply if it is equal afterwards. Do not persist the sessions: applying the log again rebuilds them.',
    ],
    lesson: 'raft-clients',
    stubs: {},
    tests: clientTests,
  },
];

export const raft: BuildExercise = {
  id: 'raft',
  name: 'Raft',
  starter: sourceAt(STARTER, 1),
  fields: FIELDS,
  command: "A command is { client, seq }. The figures show { client: 'A', seq: 1 } as A1.",
  stages: stages.map((stage, i) => ({ ...stage, reference: sourceAt(REFERENCE, i + 1) })),
  protocol: raftProtocol,
  lemmas: raftLemmas,
  countedTimeout: (cluster) => electionTimeoutOf(cluster).ms,
};
