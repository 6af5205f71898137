/**
 * Moves that reach long logs and high terms, where a rule that holds only for small numbers fails. Every step copies a
 * server's state, so the cost of a log grows with the square of its length.
 * docs/reference/exercises.md states these sizes.
 */
import { latest } from '../../../../simulator/drivers/run.ts';
import { plural } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { type TestCluster, Unreachable } from '../testing/cluster.ts';
import {
  appliedBy,
  campaign,
  commandsOf,
  elect,
  expectApplied,
  expectRepair,
  replicate,
  startElection,
  stateOf,
  submit,
  suspendElections,
} from './moves.ts';
import { entriesOf, isSameEntry } from './state.ts';

/** The longest log. Its next index needs more than eight bits. */
export const LONG_LOG = 256;

/** How far a server falls behind, in entries. */
export const LAG = 70;

/** Both come before 9 if they are compared as text, and the second also if it is cut to eight bits. */
export const HIGH_TERMS = [10, 260];

/** A log grows by this many entries at a time, which keeps the messages small. */
const STRETCH = 32;

/** A server that waits longer after each election is left alone from here on, in ms, before it exceeds the limit on timers. */
const LONGEST_BACKOFF = 4_000;

/** A server starts elections that come to nothing, until it has reached this term or its waits grow long. */
export function raiseTerm(c: TestCluster, id: NodeId, term: number): void {
  const longest = Math.max(LONGEST_BACKOFF, 2 * c.timeout);
  while (stateOf(c, id).currentTerm < term && c.timeout <= longest) startElection(c, id);
}

/** Like `elect`, where the server has no rival and so no excuse. */
export function expectElected(c: TestCluster, id: NodeId, group: readonly NodeId[]): void {
  const since = latest(c.run).index;
  const { currentTerm } = stateOf(c, id);
  if (!campaign(c, id, group))
    c.fail(
      `${id} wins no election after term ${currentTerm}, although it reaches a majority and has no rival.`,
      since,
    );
}

/**
 * Takes a new cluster to term 8, with this many commands in every log and no leader. A schedule that starts here compares
 * terms and indexes of one digit with those of two.
 */
export function startBeforeTen(c: TestCluster, commands = 0): TestCluster {
  // Some stages allow only one leader, so the schedule's own first leader writes the log.
  if (commands > 0) {
    raiseTerm(c, 'S1', 8);
    elect(c, 'S1');
    extendLog(c, 'S1', commands);
  } else for (const id of c.ids) raiseTerm(c, id, 8);
  c.dropAll();
  return c;
}

export const submitMany = (c: TestCluster, id: NodeId, count: number): readonly string[] =>
  Array.from({ length: count }, () => submit(c, id));

/**
 * The leader exchanges messages with the group until the goal is reached. There is no deadline while states change, because
 * a correct leader may step back by one entry per heartbeat, and then send one at a time. Only then does time pass, and `expect` gives the verdict.
 */
function reach(
  c: TestCluster,
  leader: NodeId,
  group: readonly NodeId[],
  goal: () => boolean,
  expect: () => void,
): void {
  const { length } = entriesOf(stateOf(c, leader));
  // Each entry may cost two round trips: in one exchange, or in two of the 16 heartbeats of `replicate`. This allows twice that.
  c.extraDeliveries = 8 * length;
  for (let round = 0; round <= length / 4 + 1 && !goal(); round++)
    if (replicate(c, leader, group, goal)) break;
  if (goal()) return;
  c.dropAll();
  if (group.length < c.ids.length) c.partition(group);
  suspendElections(c);
  expect();
  c.heal();
}

/** The group comes to have all of the leader's entries. */
export function copyLog(c: TestCluster, leader: NodeId, group: readonly NodeId[] = c.ids): void {
  const hasAll = (id: NodeId): boolean => {
    const entries = entriesOf(stateOf(c, leader));
    return isSameEntry(entries.at(-1), entriesOf(stateOf(c, id))[entries.length - 1]);
  };
  // The outer exchange delivers the last acknowledgments.
  c.exchange(group, () =>
    reach(
      c,
      leader,
      group,
      () => group.every(hasAll),
      () => expectRepair(c, leader, group),
    ),
  );
}

/** The leader takes this many commands, and copies them to the group. Returns their names. */
export function extendLog(
  c: TestCluster,
  leader: NodeId,
  count: number,
  group: readonly NodeId[] = c.ids,
): readonly string[] {
  const before = commandsOf(c, leader).length;
  const taken = (): readonly string[] => commandsOf(c, leader).slice(before);
  while (taken().length < count) {
    const [{ length }, since] = [taken(), latest(c.run).index];
    const [first] = submitMany(c, leader, Math.min(STRETCH, count - length));
    // Some leaders append their commands only when a timer expires.
    if (taken().length === length) replicate(c, leader, group, () => taken().length > length);
    copyLog(c, leader, group);
    if (taken().length > length) continue;
    if (stateOf(c, leader).role !== 'leader') throw new Unreachable();
    // A leader may turn commands away while too many of its entries are uncommitted.
    if (group.length < c.majority) break;
    c.fail(
      `The leader, ${leader}, was given ${first}, but its log stays at ${plural(entriesOf(stateOf(c, leader)).length, 'entry')}.`,
      since + 1,
    );
  }
  return taken();
}

/** The group, which is a majority, comes to have applied the last of these commands. */
export function applyLog(
  c: TestCluster,
  leader: NodeId,
  commands: readonly string[],
  group: readonly NodeId[] = c.ids,
): void {
  reach(
    c,
    leader,
    group,
    () => group.every((id) => appliedBy(c, id).includes(commands.at(-1)!)),
    () => expectApplied(c, commands, `after the last lost message`, group),
  );
}

/** The leader takes one more command, which commits its whole log, and the group applies it. */
export const commitLog = (c: TestCluster, leader: NodeId, group: readonly NodeId[] = c.ids): void =>
  applyLog(c, leader, [...commandsOf(c, leader), submit(c, leader)], group);
