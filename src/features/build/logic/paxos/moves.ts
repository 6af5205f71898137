/** What the tests of Paxos do to a cluster. They know the documented state, but no message and no timer. */
import { latest } from '../../../../simulator/drivers/run.ts';
import { listInWords } from '../../../../engine/words.ts';
import type { Message, NodeId } from '../../../../engine/world.ts';
import { type TestCluster, Unreachable } from '../testing/cluster.ts';
import type { PaxosHistory } from './properties.ts';
import { acceptedBy, isSameProposal, nextValue, type PaxosState } from './state.ts';

/** Deadlines, in timeouts. A proposer that gets no Nacks needs many retries to overtake a high ballot. */
const TO_LEARN = 10;
const TO_OVERTAKE = 60;

const ATTEMPTS = 12;

export const stateOf = (c: TestCluster, id: NodeId): PaxosState => c.stateOf(id) as PaxosState;

const historyOf = (c: TestCluster): PaxosHistory => latest(c.run).history as PaxosHistory;

/** Gives a server a new value to propose, and returns it. */
export function submit(c: TestCluster, id: NodeId): string {
  const value = nextValue(c.world);
  c.command(id, value);
  return value;
}

export function expireTimers(c: TestCluster, id: NodeId): void {
  for (const timer of c.timersOf(id)) c.timeOut(id, timer);
}

/** A proposer starts over: its timers expire, or it is given its value again if it has none. */
export function retry(c: TestCluster, id: NodeId): void {
  if (c.timersOf(id).length === 0) c.command(id, stateOf(c, id).$commands.at(-1)!);
  else expireTimers(c, id);
}

/** A proposer that waits longer after each ballot is left alone from here on, in ms, before it exceeds the limit on timers. */
const LONGEST_BACKOFF = 4_000;

/** A proposer starts this many more ballots that reach nobody else, unless it gives up or its waits grow long. */
export function raiseBallot(c: TestCluster, id: NodeId, count: number, again = retry): void {
  const longest = Math.max(LONGEST_BACKOFF, c.timeout);
  for (let i = 0; i < count && c.timeout <= longest; i++) c.exchange([id], () => again(c, id));
}

/** The messages of phase 2 that are in flight from a proposer to these servers. */
export type Accepts = (...to: readonly NodeId[]) => readonly Message[];

/**
 * Lets a server propose a new value to the group, with as many ballots as it takes, up to the first acceptance. That is
 * usually its own. Returns nothing if no proposal is accepted.
 */
function tryProposing(c: TestCluster, id: NodeId, group: readonly NodeId[]): Accepts | undefined {
  const before = group.map((one) => acceptedBy(stateOf(c, one)));
  const isAccepted = (): boolean =>
    group.some((one, i) => !isSameProposal(acceptedBy(stateOf(c, one)), before[i]));
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    let began = 0;
    const begin = (): void => {
      if (attempt === 0) submit(c, id);
      else retry(c, id);
      began = c.world.now;
    };
    c.exchange(group, begin, isAccepted);
    if (isAccepted()) {
      const sent = c.world.inFlight.filter(({ from, sentAt }) => from === id && sentAt > began);
      return (...receivers) => receivers.flatMap((one) => sent.filter(({ to }) => to === one));
    }
    if (stateOf(c, id).learned !== null) break;
  }
  return undefined;
}

export function propose(c: TestCluster, id: NodeId, group: readonly NodeId[]): Accepts {
  const accepts = tryProposing(c, id, group);
  if (!accepts) throw new Unreachable();
  return accepts;
}

/** Like `propose`, for a server that has started many more ballots than any other, and so has no excuse. */
export function expectProposal(c: TestCluster, id: NodeId, group: readonly NodeId[]): Accepts {
  const since = latest(c.run).index;
  return (
    tryProposing(c, id, group) ??
    c.fail(
      `${id} has started many more ballots than any other server, but none of its next ${ATTEMPTS} attempts gets a proposal accepted. Do large ballots still grow, and compare correctly?`,
      since,
    )
  );
}

/** The group chooses a value, but the replies stay in flight. */
export function choose(c: TestCluster, id: NodeId, group: readonly NodeId[]): void {
  c.deliver(propose(c, id, group)(...group));
}

/** A server proposes a new value. The ballot goes on only if it does not carry the chosen value. */
export function challenge(c: TestCluster, id: NodeId, group: readonly NodeId[]): void {
  const { tallies, chosen } = historyOf(c);
  const accepts = tryProposing(c, id, group);
  const proposal = historyOf(c).tallies[tallies.length];
  if (accepts && proposal?.value !== chosen[0]?.value) c.deliver(accepts(...group));
}

/** Says which of these servers have learned nothing, and how far the acceptors have come. */
function delayOf(c: TestCluster, among: readonly NodeId[], when: string): string | undefined {
  const waiting = among.filter((id) => stateOf(c, id).learned === null);
  if (waiting.length === 0) return undefined;
  const { tallies, chosen } = historyOf(c);
  const who = `${listInWords(waiting)} ${waiting.length === 1 ? 'has' : 'have'}`;
  if (chosen[0]) return `${who} learned nothing ${when}, although ${chosen[0].value} is chosen.`;
  const [best] = tallies.toSorted((a, b) => b.by.length - a.by.length);
  const progress = best
    ? `Only ${listInWords(best.by)} accepted ${best.value} in ballot ${best.ballot}`
    : 'No server has accepted a value';
  return `Nothing is chosen ${when}. ${progress}.`;
}

/** These servers come to have learned a value, without a retry. */
export function expectLearned(c: TestCluster, among: readonly NodeId[], when: string): void {
  const delay = (limit: string): string | undefined => delayOf(c, among, `${limit} ${when}`);
  // No message can help a learner until a value is chosen.
  c.expectWithin(TO_LEARN, (limit) => (historyOf(c).chosen.length > 0 ? undefined : delay(limit)));
  c.expectWithin(TO_LEARN, delay);
}

/** A proposer that has learned the result, and has no rival, gets no further ballot accepted. */
export function expectRest(c: TestCluster, id: NodeId): void {
  // Its last ballot may still be under way.
  c.wait(2);
  const { length } = historyOf(c).tallies;
  c.expectNever(3, () => {
    const next = historyOf(c).tallies[length];
    return (
      next &&
      `${id} has learned ${stateOf(c, id).learned}, but still starts new ballots, such as ${next.ballot}. A server stops trying when it has learned the result.`
    );
  });
}

/** These proposers keep trying until they have learned a value. */
export function expectFinished(c: TestCluster, among: readonly NodeId[], when: string): void {
  c.expectWithin(TO_OVERTAKE, (limit) => {
    const delay = delayOf(c, among, `${limit} ${when}`);
    const idle = among.find((id) => stateOf(c, id).learned === null && c.timersOf(id).length === 0);
    return idle === undefined
      ? delay
      : `${delay} ${idle} will not try again, because it has no timer running.`;
  });
}
