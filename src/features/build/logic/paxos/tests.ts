/** The tests of the three stages of Paxos. */
import { sameContent } from '../../../../engine/fingerprint.ts';
import type { Message, NodeId } from '../../../../engine/world.ts';
import type { Test } from '../exercise.ts';
import { carries } from '../testing/carries.ts';
import { type TestCluster, quorum } from '../testing/cluster.ts';
import {
  type Accepts,
  challenge,
  choose,
  expectFinished,
  expectLearned,
  expectProposal,
  expectRest,
  expireTimers,
  propose,
  raiseBallot,
  retry,
  stateOf,
  submit,
} from './moves.ts';
import { ballotName } from './state.ts';

const anyServer = (c: TestCluster): NodeId => c.rng.pick(c.ids)!;

function learnsEverywhere(c: TestCluster, proposer: NodeId): void {
  const value = submit(c, proposer);
  const only = c.running.length < c.ids.length ? ' with a bare majority running' : '';
  expectLearned(c, c.running, `after ${proposer} was given ${value}${only}`);
}

/** After this many more ballots, a proposer's next is higher than any other so far. */
const FEW_BALLOTS = 3;

/**
 * How often S1 and S3 start over in the large schedules. S1's round keeps one digit, and S3's gets more, with a lower first
 * digit. That also holds in a design that needs two timeouts for each round.
 */
const LOW_ROUNDS = 6;
const HIGH_ROUNDS = [22, 260];

/** S1 completes phase 1 with a low ballot, and S3 with a far higher one. S2 has promised both. */
function proposeFarApart(c: TestCluster, rounds: number): readonly [low: Accepts, high: Accepts] {
  for (const [id, count] of [
    ['S1', LOW_ROUNDS],
    ['S3', rounds],
  ] as const) {
    c.exchange([id], () => submit(c, id));
    raiseBallot(c, id, count);
  }
  return [propose(c, 'S1', ['S1', 'S2']), expectProposal(c, 'S3', ['S2', 'S3'])];
}

/** S2, perhaps after a restart, gets the Accept of the low ballot before that of the high one. */
function acceptFarApart(c: TestCluster, rounds: number, restarts: boolean): void {
  const [low, high] = proposeFarApart(c, rounds);
  if (restarts) c.restart('S2');
  c.deliver([...low('S1', 'S2'), ...high('S2', 'S3'), ...c.messages('S1', 'S3')]);
}

/** The value of the high ballot is chosen. Later proposers, perhaps after a restart, hear of both ballots. */
function reportFarApart(c: TestCluster, rounds: number, restarts: boolean): void {
  const [low, high] = proposeFarApart(c, rounds);
  c.deliver([...low('S1'), ...high('S2', 'S3')]);
  if (restarts) c.restart(...c.ids);
  challenge(c, 'S2', ['S1', 'S2']);
  challenge(c, 'S3', ['S1', 'S3']);
}

/** S1's timers expire many times before anyone hears from it. */
function retryOften(c: TestCluster): void {
  c.exchange(['S1'], () => submit(c, 'S1'));
  raiseBallot(c, 'S1', HIGH_ROUNDS.at(-1)!, expireTimers);
  c.dropAll();
  expectFinished(c, ['S1'], 'after a long series of lost ballots');
}

/** S1 completes phase 1 without its own acceptor, if the design lets it. Returns copies of the promises, still in flight. */
function copyPromises(c: TestCluster): readonly Message[] {
  const answers = (): readonly Message[] => c.others('S1').flatMap((id) => c.messages(id, 'S1'));
  submit(c, 'S1');
  for (const id of c.others('S1')) c.deliver(c.messages('S1', id));
  const promises = answers();
  c.duplicate(promises);
  c.deliver(promises);
  return answers();
}

/** S5 accepts a ballot whose Prepare it has missed, perhaps restarts, and then gets the Accept of a lower ballot. */
function overtakePrepare(c: TestCluster, restarts: boolean): void {
  const first = propose(c, 'S1', ['S1', 'S2', 'S3']);
  const second = propose(c, 'S2', ['S2', 'S3', 'S4']);
  c.deliver(second('S2', 'S3', 'S5'));
  if (restarts) c.restart('S5');
  c.deliver(first('S5'));
  challenge(c, 'S4', ['S1', 'S4', 'S5']);
}

/** A promise that reports another value arrives when S1 has already proposed its own. */
function reportLate(c: TestCluster): void {
  propose(c, 'S5', ['S3', 'S4', 'S5']);
  const accepts = propose(c, 'S1', ['S1', 'S2', 'S3'])('S5');
  const prepares = c.messages('S1', 'S5').filter(({ id }) => !accepts.some((one) => one.id === id));
  c.exchange(c.ids, () => c.deliver(prepares));
}

/** S1 starts a higher ballot after another value was chosen. The promises for its first one say nothing about that. */
function startOver(c: TestCluster): void {
  propose(c, 'S1', ['S1', 'S2', 'S3']);
  choose(c, 'S5', ['S3', 'S4', 'S5']);
  raiseBallot(c, 'S1', FEW_BALLOTS);
  c.exchange(c.ids, () => retry(c, 'S1'));
}

function acceptInMinority(c: TestCluster): void {
  const minority = c.ids.slice(0, c.majority - 1);
  const accepts = propose(c, 'S1', c.ids)(...minority);
  c.duplicate(accepts);
  c.deliver(accepts);
  c.duplicate(c.world.inFlight.filter(({ from }) => minority.includes(from)));
  c.exchange(minority, () => c.deliver(c.world.inFlight.filter(({ to }) => minority.includes(to))));
}

/** S1 hears only from itself and S2, but from S2 more than once. */
function promiseInMinority(c: TestCluster): void {
  c.exchange(['S1'], () => submit(c, 'S1'));
  c.duplicate(c.messages('S1', 'S2'));
  c.exchange(['S1', 'S2'], () => c.deliver(c.messages('S1', 'S2')));
  const { acceptedValue } = stateOf(c, 'S2');
  if (acceptedValue !== null)
    c.fail(
      `S1 got ${acceptedValue} accepted, although only S1 and S2 of the ${c.ids.length} servers had promised. A proposer sends Accept only when a majority has answered with Promise.`,
    );
}

/** Ballots may have any form, so this only notices one that is not stored at all. */
function storeBallot(c: TestCluster): void {
  const { acceptedBallot: initial } = stateOf(c, 'S3');
  const accepts = propose(c, 'S1', c.ids)('S3');
  c.deliver(accepts);
  const { acceptedBallot, acceptedValue } = stateOf(c, 'S3');
  if (
    acceptedValue !== null &&
    sameContent(acceptedBallot, initial) &&
    !accepts.some((one) => carries(one, initial))
  )
    c.fail(
      `S3 accepted ${acceptedValue}, but its acceptedBallot is still ${ballotName(initial)}. An acceptor stores the proposal’s ballot with its value.`,
    );
}

/** S1 is given another value when its first is accepted by S2, and copies of the old promises are still in flight. */
function proposeAgain(c: TestCluster, restarts: boolean): void {
  const copies = copyPromises(c);
  c.deliver(c.messages('S1', 'S2'));
  if (restarts) c.restart('S1');
  c.exchange(c.others('S2'), () => {
    submit(c, 'S1');
    c.deliver(copies);
  });
}

/** S1 hears of two acceptances in one ballot, and of two in its next. Together, they come from a majority. */
function acceptAcrossBallots(c: TestCluster): void {
  for (const [other, third] of [
    ['S2', 'S3'],
    ['S3', 'S4'],
  ] as const) {
    const accepts = propose(c, 'S1', ['S1', other, third])('S1', other);
    c.exchange(['S1', other], () => c.deliver([...accepts, ...c.messages('S1', 'S1')]));
  }
}

/** S1 accepts a value that is not chosen, promises a ballot above the chosen one, restarts, and then reports. */
function reportAfterPromise(c: TestCluster): void {
  propose(c, 'S1', ['S1', 'S2']);
  choose(c, 'S3', ['S2', 'S3']);
  raiseBallot(c, 'S1', FEW_BALLOTS);
  c.restart('S1');
  challenge(c, 'S1', ['S1', 'S2']);
}

/** S2 accepts a low ballot, promises a high one, restarts, and then gets the Accept of one between them. */
function acceptAfterPromise(c: TestCluster): void {
  propose(c, 'S2', ['S1', 'S2']);
  const middle = propose(c, 'S1', ['S1', 'S3']);
  const high = propose(c, 'S3', ['S2', 'S3']);
  c.restart('S2');
  c.deliver([...middle('S1', 'S2'), ...high('S2', 'S3')]);
}

export const oneProposerTests: readonly Test[] = [
  {
    id: 'learns',
    kind: 'timed',
    title: 'Every server learns the proposed value',
    play: (c) => learnsEverywhere(c, anyServer(c)),
    variants: [storeBallot],
  },
  {
    id: 'bare-majority',
    kind: 'timed',
    title: 'A majority is enough',
    play(c) {
      const proposer = anyServer(c);
      c.crash(...c.rng.sample(c.others(proposer), c.majority - 1));
      learnsEverywhere(c, proposer);
    },
  },
  {
    id: 'repeated-replies',
    kind: 'schedule',
    title: 'Learns nothing from a minority, however often it replies',
    play: acceptInMinority,
    variantsOn: { 4: [acceptInMinority, promiseInMinority], 5: [promiseInMinority] },
  },
  {
    id: 'early-learner',
    kind: 'search',
    title: 'Search for a value that is learned too early',
    steps: 3_000,
  },
];

export const rivalTests: readonly Test[] = [
  {
    id: 'adopts',
    kind: 'schedule',
    title: 'A later proposer learns the value that is already chosen',
    play(c) {
      choose(c, 'S1', quorum(c, 'S1', 'S2'));
      c.dropAll();
      c.crash('S1');
      submit(c, 'S3');
      // Its first ballots may be too low, and it need not retry by itself yet.
      for (let i = 0; i < 4 && !c.wait(2, () => stateOf(c, 'S3').learned !== null); i++) retry(c, 'S3');
      expectLearned(c, ['S3'], 'after the last of its five attempts');
    },
  },
  {
    id: 'late-accept',
    kind: 'schedule',
    title: 'Keeps its promise when an earlier ballot arrives late',
    play(c) {
      const [left, right] = [quorum(c, 'S1', 'S2'), quorum(c, 'S2', 'S3')];
      const first = propose(c, 'S1', left);
      const second = propose(c, 'S3', right);
      c.deliver([...first(...left), ...second(...right), ...c.messages('S1', 'S3')]);
    },
    large: { 3: HIGH_ROUNDS.map((rounds) => (c) => acceptFarApart(c, rounds, false)) },
  },
  {
    id: 'highest-report',
    kind: 'schedule',
    title: 'Adopts the value of the highest ballot reported',
    play(c) {
      propose(c, 'S1', quorum(c, 'S1', 'S2'));
      choose(c, 'S3', quorum(c, 'S2', 'S3'));
      // S2 hears of the older proposal last, and S1 hears of it first.
      for (const id of ['S2', 'S1']) challenge(c, id, quorum(c, 'S1', 'S2'));
    },
    large: { 3: HIGH_ROUNDS.map((rounds) => (c) => reportFarApart(c, rounds, false)) },
  },
  {
    id: 'accept-promises',
    kind: 'schedule',
    title: 'Survives an Accept that overtakes its Prepare',
    sizes: [5],
    play: (c) => overtakePrepare(c, false),
  },
  {
    id: 'late-promises',
    kind: 'schedule',
    title: 'Survives promises that arrive late or twice',
    sizes: [5],
    play(c) {
      const answersOf = (...ids: readonly NodeId[]): readonly Message[] =>
        ids.flatMap((id) => c.messages(id, 'S1'));
      /** If S1 takes these for enough promises, its next messages reach everyone. */
      const tempt = (answers: readonly Message[]): void => c.exchange(c.ids, () => c.deliver(answers));
      c.exchange(['S1'], () => submit(c, 'S1'));
      for (const id of ['S2', 'S3']) c.deliver(c.messages('S1', id));
      const late = answersOf('S2', 'S3');
      choose(c, 'S5', ['S3', 'S4', 'S5']);
      raiseBallot(c, 'S1', FEW_BALLOTS);
      tempt(late);
      c.exchange(['S1'], () => retry(c, 'S1'));
      c.deliver(c.messages('S1', 'S2').slice(-1));
      c.duplicate(answersOf('S2'));
      tempt(answersOf('S2'));
    },
    variants: [reportLate, startOver],
    variantsOn: { 3: [(c) => proposeAgain(c, false)] },
  },
  {
    id: 'late-accepted',
    kind: 'schedule',
    title: 'Counts only the acceptances of one ballot',
    sizes: [5],
    play(c) {
      c.deliver(propose(c, 'S1', ['S1', 'S2', 'S3'])('S1', 'S2'));
      const late = c.messages('S2', 'S1');
      const accepts = propose(c, 'S1', ['S1', 'S3', 'S4']);
      c.exchange(['S1', 'S3'], () => c.deliver([...accepts('S1', 'S3'), ...late, ...c.messages('S1', 'S1')]));
    },
    variants: [acceptAcrossBallots],
  },
  {
    id: 'all-at-once',
    kind: 'timed',
    title: 'Agrees when every server proposes',
    play(c) {
      c.setUnreliable(true);
      for (const id of c.rng.sample(c.ids, Infinity)) {
        submit(c, id);
        c.wait(c.rng.pick([0, 0.1, 0.3])!);
      }
      c.wait(2);
    },
  },
  { id: 'two-values', kind: 'search', title: 'Search for two chosen values', steps: 12_000 },
];

export const failureTests: readonly Test[] = [
  {
    id: 'retries',
    kind: 'timed',
    title: 'Keeps trying until a majority answers',
    play(c) {
      const proposer = anyServer(c);
      c.partition([proposer]);
      submit(c, proposer);
      // A proposer with a short timer has tried often enough long before that, and its run stays readable.
      c.wait(
        3,
        () =>
          c.run.branch.moments.filter(({ action }) => action?.kind === 'lose').length >
          8 * (c.ids.length - 1),
      );
      c.heal();
      expectFinished(c, [proposer], 'after the partition healed');
    },
    large: { 3: [retryOften] },
  },
  {
    id: 'lost-accepts',
    kind: 'schedule',
    title: 'Recovers when phase 2 is lost',
    play(c) {
      propose(c, 'S1', c.ids);
      c.dropAll();
      expectFinished(c, ['S1'], 'after the last lost message');
      expectRest(c, 'S1');
    },
  },
  {
    id: 'overtakes',
    kind: 'schedule',
    title: 'Overtakes the ballot of a proposer that has crashed',
    play(c) {
      c.exchange(['S1'], () => submit(c, 'S1'));
      c.exchange(['S3'], () => submit(c, 'S3'));
      raiseBallot(c, 'S3', FEW_BALLOTS);
      propose(c, 'S3', c.others('S1'));
      c.crash('S3');
      c.dropAll();
      expectFinished(c, ['S1'], 'after S3’s crash');
    },
  },
  {
    id: 'duel',
    kind: 'timed',
    title: 'Ends a duel, and every proposer learns the result',
    play(c) {
      c.setUnreliable(true);
      for (const id of c.ids) submit(c, id);
      c.wait(2);
      c.setUnreliable(false);
      expectFinished(c, c.ids, 'after the last lost message');
    },
  },
  {
    id: 'keeps-promise',
    kind: 'schedule',
    title: 'Keeps a promise across a restart',
    play(c) {
      const [left, right] = [quorum(c, 'S1', 'S2'), quorum(c, 'S2', 'S3')];
      const first = propose(c, 'S1', left);
      const second = propose(c, 'S3', right);
      c.restart(...quorum(c, 'S2'));
      c.deliver([...first(...left), ...second(...right)]);
    },
    variants: [acceptAfterPromise],
    large: { 3: HIGH_ROUNDS.map((rounds) => (c) => acceptFarApart(c, rounds, true)) },
  },
  {
    id: 'keeps-implied-promise',
    kind: 'schedule',
    title: 'Keeps the promise that accepting implies across a restart',
    sizes: [5],
    play: (c) => overtakePrepare(c, true),
  },
  {
    id: 'accepted-after-restart',
    kind: 'schedule',
    title: 'Survives acceptances that arrive after the proposer’s restart',
    sizes: [3],
    play(c) {
      choose(c, 'S1', c.ids);
      const replies = (): readonly Message[] => c.others('S1').flatMap((id) => c.messages(id, 'S1'));
      const originals = replies();
      c.duplicate(originals);
      c.exchange(c.ids, () => c.deliver(originals));
      c.restart('S1');
      c.exchange(c.ids, () => c.deliver(replies()));
    },
  },
  {
    id: 'keeps-proposal',
    kind: 'schedule',
    title: 'Keeps an accepted proposal across a restart',
    play(c) {
      propose(c, 'S1', quorum(c, 'S1', 'S2'));
      choose(c, 'S3', quorum(c, 'S2', 'S3'));
      c.restart(...c.ids);
      challenge(c, 'S1', quorum(c, 'S1', 'S2'));
    },
    variants: [reportAfterPromise],
    large: { 3: HIGH_ROUNDS.map((rounds) => (c) => reportFarApart(c, rounds, true)) },
  },
  {
    id: 'new-ballot',
    kind: 'schedule',
    title: 'Uses no ballot twice, even across a restart',
    sizes: [3],
    play: (c) => proposeAgain(c, true),
  },
  {
    id: 'promises-after-restart',
    kind: 'schedule',
    title: 'Survives promises that arrive after the proposer’s restart',
    sizes: [3],
    play(c) {
      const copies = copyPromises(c);
      for (const id of ['S2', 'S3']) c.deliver(c.messages('S1', id));
      c.restart('S1');
      c.exchange(c.ids, () => c.deliver(copies));
      challenge(c, 'S3', ['S2', 'S3']);
    },
  },
  {
    id: 'turmoil',
    kind: 'timed',
    title: 'Chooses a value after many partitions and restarts',
    play(c) {
      const { rng } = c;
      c.setUnreliable(true);
      for (let round = 0; round < 6; round++) {
        submit(c, anyServer(c));
        c.wait(rng.pick([0.1, 0.3, 0.5])!);
        if (rng.chance(0.5)) c.restart(...rng.sample(c.ids, 1 + rng.below(c.ids.length)));
        else c.partition(rng.sample(c.ids, 1 + rng.below(c.majority - 1)));
      }
      c.heal();
      c.setUnreliable(false);
      const proposer = anyServer(c);
      const value = submit(c, proposer);
      expectFinished(c, [proposer], `after the faults ended and ${proposer} was given ${value}`);
    },
  },
  { id: 'two-values-crash', kind: 'search', title: 'Search for a crash that does harm', steps: 12_000 },
];
