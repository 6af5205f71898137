/** What Raft's tests do to a cluster. They know the documented state and the timer `election`, but no message. */
import { latest } from '../../../../simulator/drivers/run.ts';
import { listInWords, plural } from '../../../../engine/words.ts';
import { type Message, type NodeId, nodeOf } from '../../../../engine/world.ts';
import { carries } from '../testing/carries.ts';
import { type TestCluster, Unreachable } from '../testing/cluster.ts';
import { newCommand } from './clients.ts';
import { ELECTION, entriesOf, isSameEntry, nameOf, type RaftState } from './state.ts';
import { electionTimeoutOf, ticksLeft } from './ticks.ts';

/** Deadlines, in timeouts. A correct Raft misses the first only if about twenty elections in a row are split. */
export const TO_ELECT = 20;
export const TO_REPLICATE = 10;

const ATTEMPTS = 8;

export const stateOf = (c: TestCluster, id: NodeId): RaftState => c.stateOf(id) as RaftState;

const leads = (c: TestCluster, id: NodeId): boolean => stateOf(c, id).role === 'leader';

/** The running leader with the highest term. */
export const leaderOf = (c: TestCluster, among = c.running): NodeId | undefined =>
  among.filter((id) => leads(c, id)).sort((a, b) => stateOf(c, b).currentTerm - stateOf(c, a).currentTerm)[0];

export const commandsOf = (c: TestCluster, id: NodeId): readonly string[] =>
  entriesOf(stateOf(c, id)).flatMap(({ command }) => (command ? [nameOf(command)] : []));

export const appliedBy = (c: TestCluster, id: NodeId): readonly string[] =>
  stateOf(c, id).$applied.map(nameOf);

/** Sends a command from a new client, and returns its name. */
export function submit(c: TestCluster, id: NodeId): string {
  const command = newCommand(c.world);
  c.command(id, command);
  return command;
}

const countsTicks = (c: TestCluster): boolean => electionTimeoutOf(c).ticks > 1;

/** How many expiries make a timeout at most. A server may choose a new count each time. */
const mostTicks = (c: TestCluster): number => (countsTicks(c) ? 4 * electionTimeoutOf(c).ticks : 1);

/** Whether a server has sent anything since this was called. */
function watchSends(c: TestCluster, id: NodeId): () => boolean {
  const since = c.world.now;
  return () => c.world.inFlight.some(({ from, sentAt }) => from === id && sentAt > since);
}

/** A server's election timer expires until it sends something. Returns whether it did. */
export function expireElectionTimer(c: TestCluster, id: NodeId): boolean {
  const hasSent = watchSends(c, id);
  c.timeOut(id, ELECTION);
  // Some designs let the timer run, and ignore an expiry if they have heard from a leader since the last.
  for (let tick = 0; tick < mostTicks(c) && !leads(c, id) && !hasSent(); tick++) c.timeOut(id, ELECTION);
  return hasSent();
}

/**
 * A server hears nothing for a whole timeout. In some designs, a follower ignores candidates until then, and a leader
 * until it has missed its quorum.
 */
export function loseContact(c: TestCluster, id: NodeId): void {
  const hasSent = watchSends(c, id);
  for (let tick = 0; tick <= mostTicks(c) && (leads(c, id) || !hasSent()); tick++)
    for (const timer of c.timersOf(id)) c.timeOut(id, timer);
}

/** Delivers messages to a server whose election timeout is about to end. Returns whether it has begun a new one. */
export function restartsTimeout(c: TestCluster, id: NodeId, messages: readonly Message[]): boolean {
  for (let ticks = ticksLeft(c, id); ticks > 1; ticks--) c.timeOut(id, ELECTION);
  const startOf = (): number | undefined => nodeOf(c.world, id).timers[ELECTION]?.startedAt;
  const before = startOf();
  c.deliver(messages);
  return ticksLeft(c, id) > 1 || (!countsTicks(c) && startOf() !== before);
}

/** Delivers messages from a server in a later term. If one of them names that term, its receiver has to adopt it. */
export function expectTermAdopted(c: TestCluster, messages: readonly Message[]): void {
  const telling = messages.find((one) => carries(one, stateOf(c, one.from).currentTerm));
  c.deliver(messages);
  if (!telling) return;
  const { from, to, body } = telling;
  const [{ role, currentTerm }, later] = [stateOf(c, to), stateOf(c, from).currentTerm];
  if (currentTerm < later || (currentTerm === later && (role === 'leader' || role === 'candidate')))
    c.fail(
      `${to} got ${from}’s ${body.type} of term ${later}, but is a ${role} in term ${currentTerm}. A later term in any message makes the receiver a follower in that term.`,
    );
}

/** No election starts while time passes. A leader's ticks go on, because they may drive its heartbeats. */
export function suspendElections(c: TestCluster): void {
  c.suspended = ({ id, timers }) =>
    leads(c, id) && (countsTicks(c) || Object.keys(timers).length === 1) ? undefined : ELECTION;
}

/** Lets a server time out and talk to the group until the goal is reached. Returns whether it was. */
function timeOutUntil(c: TestCluster, id: NodeId, group: readonly NodeId[], goal: () => boolean): boolean {
  for (let attempt = 0; attempt < ATTEMPTS && !goal(); attempt++) {
    // An earlier leader has to learn of the later term first.
    if (leads(c, id)) beat(c, id, group);
    if (attempt === ATTEMPTS / 2)
      for (const other of group.filter((one) => one !== id)) {
        if (leads(c, other) && stateOf(c, other).currentTerm < stateOf(c, id).currentTerm)
          beat(c, other, [other, id]);
        loseContact(c, other);
      }
    c.exchange(group, () => void expireElectionTimer(c, id), goal);
  }
  return goal();
}

/** A server starts an election in a new term, after a pre-vote if it holds one. Its requests for votes stay in flight. */
export function startElection(c: TestCluster, id: NodeId): void {
  const before = stateOf(c, id).currentTerm;
  const hasStarted = (): boolean =>
    stateOf(c, id).role === 'candidate' && stateOf(c, id).currentTerm > before;
  // A rival's answer to a pre-vote would move this server past the rival's term.
  const voters = c.ids.filter((one) => one === id || stateOf(c, one).role !== 'candidate');
  if (![voters, c.ids].some((group) => timeOutUntil(c, id, group, hasStarted))) throw new Unreachable();
}

/** Lets a server time out until it leads the group. What it sends as leader stays in flight. Returns whether it won. */
export function campaign(c: TestCluster, id: NodeId, group: readonly NodeId[]): boolean {
  const termOf = (one: NodeId): number => stateOf(c, one).currentTerm;
  const hasWon = (): boolean =>
    leads(c, id) &&
    c.ids.every((one) => termOf(one) <= termOf(id) || !(leads(c, one) || group.includes(one)));
  return timeOutUntil(c, id, group, hasWon);
}

/** With some forms of PreVote, a leader never helps to replace itself, so the group needs a majority without it. */
export function elect(c: TestCluster, id: NodeId, group: readonly NodeId[] = c.ids): void {
  if (!campaign(c, id, group)) throw new Unreachable();
}

/** A leader's short timers expire, so that it sends what it has. A long one might make it give up. */
export function sendHeartbeats(c: TestCluster, id: NodeId): void {
  const hasSent = watchSends(c, id);
  for (const timer of c.timersOf(id)) if (c.shortest(timer) < c.shortest(ELECTION)) c.timeOut(id, timer);
  // The election timer may be a tick, or double as the heartbeat timer. Its length then does not tell which are short.
  for (let tick = 0; tick < mostTicks(c) && leads(c, id) && !hasSent(); tick++)
    for (const timer of c.timersOf(id)) c.timeOut(id, timer);
}

const beat = (c: TestCluster, id: NodeId, group: readonly NodeId[], until?: () => boolean): void =>
  c.exchange(group, () => sendHeartbeats(c, id), until);

/** The leader exchanges messages with the group until nothing changes, or `until` holds. Returns whether nothing changes. */
export function replicate(
  c: TestCluster,
  id: NodeId,
  group: readonly NodeId[] = c.ids,
  until = (): boolean => false,
): boolean {
  for (let round = 0; round < 2 * ATTEMPTS && !until(); round++) {
    const before = group.map((one) => c.stateOf(one));
    beat(c, id, group, until);
    // A follower may save and acknowledge only when a timer of its own expires.
    for (const other of group) if (!leads(c, other) && !until()) beat(c, other, group, until);
    if (round > 1 && group.every((one, i) => c.stateOf(one) === before[i])) return true;
  }
  return false;
}

/** Waits for any leader with a term after `term`. */
export function awaitLeader(c: TestCluster, when: string, among = c.running, term = -1): NodeId {
  const found = (): NodeId | undefined => {
    const leader = leaderOf(c, among);
    return leader !== undefined && stateOf(c, leader).currentTerm > term ? leader : undefined;
  };
  const highestTerm = (): number => Math.max(...among.map((id) => stateOf(c, id).currentTerm));
  const first = highestTerm();
  function reason(): string {
    const idle = among.filter((id) => !leads(c, id) && !c.timersOf(id).includes(ELECTION));
    if (highestTerm() === 0) return 'No server even left term 0.';
    if (idle.length > 0) return `The election timer is not running on ${listInWords(idle)}.`;
    return highestTerm() > first
      ? `Elections went on until term ${highestTerm()}, but nobody won.`
      : `No election began after term ${first}. Does a server that no longer leads still send heartbeats?`;
  }
  c.expectWithin(TO_ELECT, (limit) =>
    found() === undefined ? `No server became leader within ${limit} ${when}. ${reason()}` : undefined,
  );
  return found()!;
}

/** Waits until a leader has been followed by all the others for several timeouts. */
export function awaitStableLeader(c: TestCluster, when: string, among = c.running): NodeId {
  const outline = (): string =>
    among.map((id) => `${stateOf(c, id).role} ${stateOf(c, id).currentTerm}`).join();
  const end = c.world.now + 2 * TO_ELECT * c.timeout;
  let first: { readonly index: number; readonly says: string } | undefined;
  while (c.world.now < end) {
    const leader = awaitLeader(c, first ? 'after the last one lost its office' : when, among);
    const term = stateOf(c, leader).currentTerm;
    const rival = (): NodeId | undefined =>
      among.find((id) => stateOf(c, id).currentTerm > term) ?? (leads(c, leader) ? undefined : leader);
    c.wait(1, () => rival() !== undefined);
    const before = outline();
    if (rival() === undefined && !c.wait(3, () => outline() !== before)) {
      const other = among.find(
        (id) => id !== leader && (stateOf(c, id).role !== 'follower' || stateOf(c, id).currentTerm !== term),
      );
      if (other === undefined) return leader;
      const { role, currentTerm } = stateOf(c, other);
      c.fail(
        `${leader} has led term ${term} for ${c.inWords(4)}, but ${other} is still a ${role} in term ${currentTerm}.`,
      );
    }
    const id = rival();
    if (id === undefined) continue;
    const what =
      stateOf(c, id).role === 'follower' && id === leader
        ? `${leader} stepped down`
        : `${id} started an election while ${id === leader ? 'it' : leader} led term ${term}`;
    first ??= { index: latest(c.run).index, says: what };
    // The deposed leader may not know it yet.
    c.wait(1, () => leaderOf(c, among) !== leader || stateOf(c, leader).currentTerm > term);
  }
  return c.fail(
    `No leader stays in office ${when}. ${first?.says ?? 'Roles keep changing'}, although no message was lost.`,
    first?.index,
  );
}

/** A leader that no election can disturb from now on. */
export function lastingLeader(c: TestCluster): NodeId {
  const leader = awaitStableLeader(c, 'after the start');
  suspendElections(c);
  return leader;
}

const inWords = (names: readonly string[]): string =>
  names.length === 0 ? 'nothing' : names.length > 6 ? plural(names.length, 'command') : listInWords(names);

/** Every running server's log comes to hold exactly these commands. */
export function expectLogs(c: TestCluster, leader: NodeId, commands: readonly string[], when: string): void {
  const behind = (): NodeId | undefined =>
    [leader, ...c.running].find((one) => commandsOf(c, one).join() !== commands.join());
  const problem = (limit: string): string | undefined => {
    const id = behind();
    return (
      id &&
      `The leader, ${leader}, was given ${inWords(commands)}, but ${limit} ${when}, ${id === leader ? 'its own' : `${id}’s`} log holds ${inWords(commandsOf(c, id))}.`
    );
  };
  // A leader needs no message to append a command.
  c.expectWithin(TO_REPLICATE, problem, ({ from, to }) => from === leader && to === behind());
}

/** Fails unless none of the servers has a problem in the end, and blames the first that has. */
function expectOfEach(
  c: TestCluster,
  ids: readonly NodeId[],
  problem: (id: NodeId, limit: string) => string | undefined,
): void {
  const behind = (): NodeId | undefined => ids.find((id) => problem(id, '') !== undefined);
  const first = (limit: string): string | undefined => {
    const id = behind();
    return id && problem(id, limit);
  };
  c.expectWithin(TO_REPLICATE, first, ({ from, to }) => to === behind() && (leads(c, from) || leads(c, to)));
}

/** These servers come to have all of the leader's entries. */
export function expectRepair(c: TestCluster, leader: NodeId, among = c.running): void {
  expectOfEach(c, among, (id, limit) => {
    const entries = entriesOf(stateOf(c, leader));
    const own = entriesOf(stateOf(c, id));
    const i = entries.findIndex((entry, at) => !isSameEntry(entry, own[at]));
    if (i < 0) return undefined;
    const has = own[i] ? `${nameOf(own[i].command)} of term ${own[i].term}` : 'nothing';
    return `After ${limit}, ${id} still has ${has} at index ${i + 1}, where its leader, ${leader}, has ${nameOf(entries[i]!.command)} of term ${entries[i]!.term}.`;
  });
}

/** These servers come to have applied the commands. */
export function expectApplied(
  c: TestCluster,
  commands: readonly string[],
  when: string,
  among = c.running,
): void {
  const problem = (id: NodeId, limit: string): string | undefined => {
    const missing = commands.find((name) => !appliedBy(c, id).includes(name));
    if (missing === undefined) return undefined;
    const index = entriesOf(stateOf(c, id)).findIndex(({ command }) => nameOf(command) === missing) + 1;
    const place =
      index === 0
        ? 'It is not in its log'
        : `It is at index ${index}, and ${id}’s commitIndex is ${stateOf(c, id).commitIndex}`;
    return `${id} has still not applied ${missing}, ${limit} ${when}. ${place}.`;
  };
  // No message can help a follower until the leader has committed.
  const leader = leaderOf(c, among);
  if (leader !== undefined) expectOfEach(c, [leader], problem);
  expectOfEach(c, among, problem);
}

/** Partitions, lost messages and perhaps restarts at random, while every leader gets commands. Then all is healed. */
export function randomFaults(
  c: TestCluster,
  restarts: boolean,
  request: (leader: NodeId) => void = (id) => void submit(c, id),
): void {
  const { rng } = c;
  c.setUnreliable(true);
  for (let round = 0; round < 6; round++) {
    c.wait(3, () => leaderOf(c) !== undefined);
    for (const id of c.running) if (leads(c, id)) request(id);
    c.wait(rng.pick([0, 0.1, 0.5])!);
    if (restarts && rng.chance(0.5)) c.restart(...rng.sample(c.ids, 1 + rng.below(c.ids.length)));
    else c.partition([...new Set([leaderOf(c) ?? 'S1', ...rng.sample(c.ids, rng.below(c.majority - 1))])]);
    c.wait(rng.pick([1, 2])!);
  }
  c.heal();
  c.setUnreliable(false);
}
