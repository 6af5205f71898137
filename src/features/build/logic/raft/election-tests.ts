/** The tests of the stages about elections and heartbeats. */
import { latest } from '../../../../simulator/drivers/run.ts';
import type { Message } from '../../../../engine/world.ts';
import type { Test } from '../exercise.ts';
import type { TestCluster } from '../testing/cluster.ts';
import { expectElected, HIGH_TERMS, raiseTerm, startBeforeTen } from './large-moves.ts';
import {
  awaitStableLeader,
  awaitLeader,
  campaign,
  elect,
  expectTermAdopted,
  expireElectionTimer,
  leaderOf,
  replicate,
  restartsTimeout,
  sendHeartbeats,
  startElection,
  stateOf,
  TO_REPLICATE,
  suspendElections,
} from './moves.ts';

/** S1 gets one vote in each of two terms, and S5 gets a majority in the second. */
function collectAcrossTerms(c: TestCluster): void {
  for (const voter of ['S2', 'S3']) {
    startElection(c, 'S5');
    startElection(c, 'S1');
    c.exchange(['S1', voter], () => c.deliver(c.messages('S1', voter)));
  }
  c.exchange(['S2', 'S4', 'S5'], () => c.deliver([...c.messages('S5', 'S2'), ...c.messages('S5', 'S4')]));
}

/** A leader gets the request of a candidate that has already won the next term. */
function askOldLeader(c: TestCluster): void {
  elect(c, 'S1');
  elect(c, 'S2', ['S2', 'S3']);
  c.deliver(c.messages('S2', 'S1'));
}

/** S3's request of term 9 arrives when the others have reached a term with more digits. */
function askFromLowTerm(c: TestCluster, term: number): void {
  startElection(startBeforeTen(c), 'S3');
  const late = [...c.messages('S3', 'S1'), ...c.messages('S3', 'S2')];
  raiseTerm(c, 'S1', term - 1);
  expectElected(c, 'S1', ['S1', 'S2']);
  c.exchange(c.ids, () => c.deliver(late));
}

/** S1 gets one vote several times, and other votes only in its next term. */
function voteLate(c: TestCluster): void {
  const ask = (candidate: string, voters: readonly string[]): void => {
    startElection(c, candidate);
    for (const voter of voters) c.deliver(c.messages(candidate, voter));
  };
  ask('S1', ['S2']);
  c.duplicate(c.messages('S2', 'S1'));
  c.duplicate(c.messages('S2', 'S1').slice(0, 1));
  c.deliver(c.messages('S2', 'S1').slice(0, 2));
  campaign(c, 'S3', ['S3', 'S4', 'S5']);
  // S1 asks twice more, and hears the answers to the first request only after the second.
  ask('S1', ['S2', 'S4']);
  startElection(c, 'S1');
  c.deliver([...c.messages('S2', 'S1'), ...c.messages('S4', 'S1')]);
  campaign(c, 'S5', ['S2', 'S4', 'S5']);
}

/** A term that is no other number in a message of these schedules. */
const LATER_TERM = 4;

/** The answers to a server's messages that are in flight to S5, once S5 is in a later term. */
function answersFromLaterTerm(c: TestCluster, id: string): readonly Message[] {
  const late = c.messages(id, 'S5');
  raiseTerm(c, 'S5', LATER_TERM);
  return c.sentDuring('S5', id, () => c.deliver(late));
}

/** S1's request is refused in a later term. S1 may have won its own term by the time that it hears of that. */
function refuseLate(c: TestCluster, hasWon: boolean): void {
  startElection(c, 'S1');
  const requests = ['S2', 'S3'].flatMap((id) => c.messages('S1', id));
  const refusals = answersFromLaterTerm(c, 'S1');
  if (hasWon) c.exchange(['S1', 'S2', 'S3'], () => c.deliver(requests));
  expectTermAdopted(c, refusals);
}

/** S2 and S3 get the requests of a candidate whose log is as good as theirs. Returns whether that makes it leader. */
function winsVotes(c: TestCluster, candidate: string): boolean {
  const { currentTerm } = stateOf(c, candidate);
  const requests = (id: string): readonly Message[] => c.messages(candidate, id).slice(-1);
  const hasRestarted = restartsTimeout(c, 'S2', requests('S2'));
  const vote = latest(c.run).index;
  c.deliver(requests('S3'));
  c.deliver(['S2', 'S3'].flatMap((id) => c.messages(id, candidate)));
  const hasWon = stateOf(c, candidate).role === 'leader';
  if (hasWon && !hasRestarted)
    c.fail(
      `S2 voted for ${candidate} in term ${currentTerm}, but its election timeout ran on, so it may depose the leader that it has just elected. A server restarts its election timer when it votes.`,
      vote,
    );
  return hasWon;
}

function voteInNewTerm(c: TestCluster): void {
  const { currentTerm: before } = stateOf(c, 'S1');
  startElection(c, 'S1');
  const { currentTerm } = stateOf(c, 'S1');
  if (currentTerm > before + 1)
    c.fail(
      `S1 went from term ${before} to term ${currentTerm}. A server becomes a candidate in the next term.`,
    );
  winsVotes(c, 'S1');
}

/** S2 learns of S5's term from a refusal, so its vote is still free when S1's request of an earlier term arrives. */
function askFromEarlierTerm(c: TestCluster): void {
  for (const id of ['S1', 'S2']) startElection(c, id);
  const [late, { currentTerm: earlier }] = [c.messages('S1', 'S2'), stateOf(c, 'S1')];
  c.deliver(answersFromLaterTerm(c, 'S2'));
  const { currentTerm } = stateOf(c, 'S2');
  c.deliver(late);
  const asked = latest(c.run).index;
  if (currentTerm > earlier && !winsVotes(c, 'S5'))
    c.fail(
      `S2 was in term ${currentTerm} when it got S1’s request of term ${earlier}, and then had no vote left for S5, the only candidate of term ${currentTerm}. A server refuses a request from an earlier term.`,
      asked,
    );
}

function waitForMajority(c: TestCluster): void {
  c.partition(c.ids.slice(0, c.majority - 1), c.ids.slice(-1));
  c.expectNever(3, () => {
    const leader = leaderOf(c);
    return (
      leader &&
      `${leader} became leader, although it could not reach a majority of the ${c.ids.length} servers.`
    );
  });
  c.heal();
  awaitLeader(c, 'of the end of the partition');
}

export const electionTests: readonly Test[] = [
  {
    id: 'elects',
    kind: 'timed',
    title: 'Elects a leader',
    play: (c) => void awaitLeader(c, 'of the start'),
  },
  {
    id: 'elects-again',
    kind: 'timed',
    title: 'Elects another leader after a crash',
    play(c) {
      const first = awaitLeader(c, 'of the start');
      const { currentTerm } = stateOf(c, first);
      c.crash(first, ...c.others(first).slice(c.majority));
      awaitLeader(c, `of ${first}’s crash, although a majority is running`, c.running, currentTerm);
    },
  },
  {
    id: 'needs-majority',
    kind: 'timed',
    title: 'Waits for a majority, and keeps trying',
    play: waitForMajority,
    variantsOn: { 4: [waitForMajority] },
  },
  {
    id: 'late-votes',
    kind: 'schedule',
    title: 'Survives votes that arrive late or twice',
    sizes: [5],
    play: voteLate,
    variants: [collectAcrossTerms, (c) => refuseLate(c, false), (c) => refuseLate(c, true)],
    large: { 5: [(c) => voteLate(startBeforeTen(c))] },
  },
  {
    id: 'rivals',
    kind: 'schedule',
    title: 'Lets only one of two candidates win a term',
    sizes: [3],
    play(c) {
      for (const id of ['S1', 'S3']) startElection(c, id);
      // Every request arrives before any answer, and every answer before any heartbeat.
      for (let round = 0; round < 2; round++) c.deliver(c.world.inFlight.filter(({ lost }) => lost === ''));
    },
    variants: [askOldLeader],
    variantsOn: { 5: [voteInNewTerm, askFromEarlierTerm] },
    large: { 3: HIGH_TERMS.map((term) => (c) => askFromLowTerm(c, term)) },
  },
  { id: 'two-leaders', kind: 'search', title: 'Search for two leaders in one term', steps: 1_000 },
];

/** S2 wins a later term without S1, and then gets S1's heartbeats. */
function refuseOldLeader(c: TestCluster, laterTerm = 0): void {
  elect(c, 'S1');
  raiseTerm(c, 'S2', laterTerm - 1);
  elect(c, 'S2', ['S2', 'S3']);
  c.dropAll();
  const [old, term] = [stateOf(c, 'S1').currentTerm, stateOf(c, 'S2').currentTerm];
  const isDeposed = (id: string): boolean => stateOf(c, id).role !== 'leader';
  replicate(c, 'S1', ['S1', 'S2'], () => isDeposed('S1') || isDeposed('S2'));
  if (isDeposed('S2'))
    c.fail(`S2 led term ${term}, but stepped down when it heard from S1, the leader of term ${old}.`);
  if (!isDeposed('S1'))
    c.fail(
      `S1 still leads term ${old}, although its heartbeats reach S2, which is in term ${term}. The reply should make S1 step down.`,
    );
  // A lease on the new leader may have to run out first.
  if (!expireElectionTimer(c, 'S1') && !campaign(c, 'S1', c.others('S2')))
    c.fail(
      'S1 has stepped down, but its election timer is not running. It would never notice that the new leader has crashed.',
    );
}

/** The old leader, S1, and its follower, S5, have missed an election, and first hear of it from the winner's heartbeats. */
function announceLaterTerm(c: TestCluster): void {
  elect(c, 'S1');
  raiseTerm(c, 'S2', LATER_TERM);
  elect(c, 'S2', ['S2', 'S3', 'S4']);
  for (const id of ['S5', 'S1'])
    expectTermAdopted(
      c,
      c.sentDuring('S2', id, () => sendHeartbeats(c, 'S2')),
    );
}

export const heartbeatTests: readonly Test[] = [
  {
    id: 'stays',
    kind: 'timed',
    title: 'A leader stays in office',
    play: (c) => void awaitStableLeader(c, 'after the start'),
  },
  {
    id: 'steps-down',
    kind: 'timed',
    title: 'A leader that was cut off is replaced, and steps down',
    play(c) {
      const first = awaitStableLeader(c, 'after the start');
      c.partition([first]);
      awaitStableLeader(c, `after ${first} was cut off`, c.others(first));
      c.heal();
      awaitStableLeader(c, 'after the partition healed');
    },
  },
  {
    id: 'loser-follows',
    kind: 'schedule',
    title: 'A candidate that has lost follows the winner',
    sizes: [3],
    play(c) {
      startElection(c, 'S3');
      elect(c, 'S1', ['S1', 'S2']);
      replicate(c, 'S1', ['S1', 'S2']);
      // S2 has heard from the leader, and only now gets the other request of the same term.
      c.exchange(['S2', 'S3'], () => c.deliver(c.messages('S3', 'S2')));
      suspendElections(c);
      c.expectWithin(
        TO_REPLICATE,
        (limit) => {
          const { role, currentTerm } = stateOf(c, 'S3');
          return role === 'follower'
            ? undefined
            : `S1 has sent heartbeats for ${limit}, but S3 is still a ${role} in term ${currentTerm}.`;
        },
        ({ from, to }) => from === 'S1' && to === 'S3',
      );
    },
  },
  {
    id: 'refuses-old-leader',
    kind: 'schedule',
    title: 'Refuses a deposed leader, and tells it the new term',
    sizes: [3],
    play: refuseOldLeader,
    variantsOn: { 5: [announceLaterTerm] },
    large: { 3: HIGH_TERMS.map((term) => (c) => refuseOldLeader(startBeforeTen(c), term)) },
  },
  { id: 'two-leaders-beating', kind: 'search', title: 'Search for two leaders in one term', steps: 1_500 },
];
