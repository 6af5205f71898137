/** The tests of the stage about client retries. */
import type { NodeId } from '../../../../engine/world.ts';
import type { Test } from '../exercise.ts';
import { type TestCluster, quorum } from '../testing/cluster.ts';
import { repliesTo, sessionCommands } from './clients.ts';
import { applyLog, extendLog, LAG } from './large-moves.ts';
import {
  awaitStableLeader,
  elect,
  expectApplied,
  replicate,
  stateOf,
  suspendElections,
  TO_REPLICATE,
  randomFaults,
} from './moves.ts';

/** Sends a command and waits for a reply to it, and until every server has applied it. */
function request(c: TestCluster, leader: NodeId, command: string, isRetry = false): void {
  const before = repliesTo(c.world, command);
  c.command(leader, command);
  const sent = isRetry
    ? `missed the reply to ${command} and sent it to ${leader} again`
    : `sent ${command} to the leader, ${leader}`;
  c.expectWithin(
    TO_REPLICATE,
    (limit) =>
      repliesTo(c.world, command) > before
        ? undefined
        : `A client ${sent}, but got no reply within ${limit}.`,
    ({ to }) => to === leader,
  );
  expectApplied(c, [command], 'after its reply');
  c.wait(0.5);
}

/** A client's numbers reach two digits, and many other clients are served before old copies of its requests arrive. */
function retryMuchLater(c: TestCluster): void {
  elect(c, 'S1');
  for (let seq = 1; seq <= 11; seq++) {
    c.command('S1', `A${seq}`);
    applyLog(c, 'S1', [`A${seq}`]);
    // Some designs reply on a timer of their own.
    replicate(c, 'S1', c.ids, () => repliesTo(c.world, `A${seq}`) > 0);
  }
  const others = extendLog(c, 'S1', LAG);
  applyLog(c, 'S1', others);
  c.dropAll();
  suspendElections(c);
  for (const late of ['A1', 'A9']) c.command('S1', late);
  for (const latest of ['A11', others[0]!]) request(c, 'S1', latest, true);
  request(c, 'S1', 'A12');
}

export const clientTests: readonly Test[] = [
  {
    id: 'replies',
    kind: 'timed',
    title: 'Replies to each command with its ticket',
    play(c) {
      const leader = awaitStableLeader(c, 'after the start');
      for (const command of ['A1', 'B1', 'A2']) request(c, leader, command);
    },
  },
  {
    id: 'retry',
    kind: 'timed',
    title: 'Answers a retry without applying it again',
    play(c) {
      const leader = awaitStableLeader(c, 'after the start');
      for (const command of ['A1', 'B1']) request(c, leader, command);
      request(c, leader, 'A1', true);
      request(c, leader, 'A2');
      // A copy of the first request has been in the network all this time.
      c.command(leader, 'A1');
      request(c, leader, 'B2');
    },
    large: { 3: [retryMuchLater] },
  },
  {
    id: 'retry-elsewhere',
    kind: 'timed',
    title: 'Recognizes a retry after a new election and a restart',
    play(c) {
      const first = awaitStableLeader(c, 'after the start');
      request(c, first, 'A1');
      c.crash(first);
      request(c, awaitStableLeader(c, `after ${first}’s crash`), 'A1', true);
      c.restart(...c.ids);
      const leader = awaitStableLeader(c, 'after the restart');
      request(c, leader, 'A1', true);
      request(c, leader, 'A2');
    },
  },
  {
    id: 'retry-in-flight',
    kind: 'schedule',
    title: 'Survives a retry of a command that is not yet committed',
    play(c) {
      elect(c, 'S1');
      replicate(c, 'S1');
      c.command('S1', 'A1');
      c.command('S1', 'A1');
      const { log } = stateOf(c, 'S2');
      replicate(c, 'S1', ['S1', 'S2'], () => stateOf(c, 'S2').log !== log);
      elect(c, 'S2', quorum(c, 'S2', 'S3'));
      c.command('S2', 'A1');
      replicate(c, 'S2');
    },
  },
  {
    id: 'retries-in-turmoil',
    kind: 'timed',
    title: 'Serves clients after many leaders and restarts',
    play(c) {
      randomFaults(c, true, (leader) => c.command(leader, c.rng.pick(sessionCommands(c.world))!));
      request(c, awaitStableLeader(c, 'after the last fault'), 'C1');
    },
  },
  { id: 'applied-twice', kind: 'search', title: 'Search for a command that is applied twice', steps: 2_000 },
];
