/** The panel of proposers' received promises and learners' vote counts. */
import type { QuorumProgress, Tally, Tone } from '../../engine/view-model.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { promisesIn } from './facts.ts';
import { fastBallot, idsIn, learnersOf, proposersOf, votesNeeded } from './roles.ts';
import { quorumsIn } from './history.ts';
import type { LearnerState, ProposerState, Vote } from './state.ts';
import { type Choice, choiceOf } from './value-rule.ts';
import { atBallot } from './words.ts';

/** What it would have to propose with the promises it has. */
export function choice({ promises, own }: ProposerState, world: World): Choice {
  const { options } = world.setup;
  return choiceOf(promises, own, {
    options,
    quorums: quorumsIn(world),
    isEnabled: (rule) => !world.off.includes(rule),
  });
}

function titleOf(id: NodeId, { own, ballot, phase }: ProposerState): string {
  if (phase === 'idle' && ballot === 0) return own === null ? `${id} has no value` : `${id} wants ${own}`;
  return `${id} wants ${own ?? 'any value'}, ballot ${ballot}`;
}

/** Acceptances by value and ballot. */
function votesAsTallies(votes: readonly Vote[], world: World): readonly Tally[] {
  const labels = [...new Set(votes.map(({ n, v }) => atBallot(v, n)))];
  return labels.map((label) => {
    const symmetric = votes.filter(({ n, v }) => atBallot(v, n) === label);
    return {
      label: `accepted ${label}`,
      needed: votesNeeded(quorumsIn(world), world.setup.options, symmetric[0]!.n),
      responses: symmetric.map(({ from }) => ({ from, text: label })),
    };
  });
}

function promisesAsTally(state: ProposerState, world: World): Tally {
  const { decisive } = choice(state, world);
  return {
    label: 'promises',
    needed: promisesIn(world),
    responses: state.promises.map(({ from, na, va }) => ({
      from,
      text: na === 0 ? 'nothing accepted' : atBallot(va!, na),
      ...(decisive.includes(from) && { decisive: true }),
    })),
  };
}

type Verdict = readonly [verdict: string, tone: Tone];

/** What a quorum of promises means for a proposer. */
function verdictOfPromises(state: ProposerState, world: World): Verdict {
  const { own, promises, ballot } = state;
  const { value, why, ballot: reported } = choice(state, world);
  const missing = promisesIn(world) - promises.length;
  if (ballot === fastBallot(world.setup.options) && ballot !== 0)
    return missing > 0
      ? [waitsFor(missing), 'plain']
      : ['No value was reported, so any value is safe.', 'ok'];
  if (missing > 0)
    return why === 'bound'
      ? [`${waitsFor(missing)} So far it would have to propose ${value}.`, 'plain']
      : [waitsFor(missing), 'plain'];
  if (value === null) return ['It may propose any value, but has none.', 'plain'];
  if (why === 'bound')
    return reported === fastBallot(world.setup.options)
      ? [`Must propose ${value}, which may have been chosen in fast ballot ${reported}.`, 'accent']
      : [`Must propose ${value}, the value of the highest ballot reported.`, 'accent'];
  if (reported > 0 && value === own && !world.off.includes('PSW-VALUE'))
    return [`Free to propose its own ${own}: none of the reported values can have been chosen.`, 'ok'];
  return reported === 0 && promises.some(({ na }) => na > 0)
    ? [`It proposes ${value}, because the rule for choosing a value is disabled.`, 'bad']
    : [`Free to propose its own ${value}: no value was reported.`, 'ok'];
}

const waitsFor = (missing: number): string =>
  `Needs ${missing === 1 ? 'one more promise' : `${missing} more promises`}.`;

function verdictOf(state: ProposerState, world: World, id: NodeId): Verdict {
  const { phase, own, value, nacks, leader } = state;
  if (phase === 'done') return [value === null ? 'It knows what is chosen.' : `${value} is chosen.`, 'gold'];
  if (phase === 'idle') {
    if (own === null) return ['It has nothing to propose.', 'plain'];
    if (world.setup.options.leader === 'one' && leader !== id)
      return [`Waiting, because ${leader} is the leader.`, 'plain'];
    return nacks.length > 0
      ? ['Its ballot failed. It backs off, then tries a higher one.', 'bad']
      : ['Waiting to start its next ballot.', 'plain'];
  }
  if (phase === 'accepting' && state.ballot === fastBallot(world.setup.options) && state.direct)
    return [`It has sent ${own} directly to the acceptors.`, 'plain'];
  return verdictOfPromises(state, world);
}

function ofProposer({ id, state }: Node<ProposerState>, world: World): QuorumProgress {
  const [verdict, tone] = verdictOf(state, world, id);
  const promises = state.ballot === 0 ? [] : [promisesAsTally(state, world)];
  return {
    node: id,
    title: titleOf(id, state),
    tallies: [...promises, ...votesAsTallies(state.accepts, world)],
    verdict,
    tone,
  };
}

function ofLearner({ id, state }: Node<LearnerState>, world: World): QuorumProgress {
  const { chosen, heard } = state;
  return {
    node: id,
    title: chosen ? `${id} knows ${chosen.v}` : `${id} counts acceptances`,
    tallies: votesAsTallies(heard, world),
    verdict: chosen
      ? `${chosen.v} is chosen: a quorum accepted it in ballot ${chosen.n}.`
      : 'It knows of no quorum for one value in one ballot.',
    tone: chosen ? 'gold' : 'plain',
  };
}

/** A server shows its promises first, then its counts as a learner. */
function ofServer(node: Node<ProposerState & LearnerState>, world: World): QuorumProgress {
  const asks = ofProposer(node, world);
  const counts = ofLearner(node, world);
  const promises = asks.tallies.filter(({ label }) => label === 'promises');
  const known = node.state.chosen !== null;
  return {
    ...asks,
    tallies: [...promises, ...counts.tallies],
    ...(known && { verdict: counts.verdict, tone: counts.tone }),
  };
}

/** One entry per proposer and learner, in node order. */
export function quorumProgress(world: World): readonly QuorumProgress[] {
  const idsOf = idsIn(world);
  const ids = [...new Set([...proposersOf(idsOf), ...learnersOf(idsOf)])];
  return world.setup.cluster.ids
    .filter((id) => ids.includes(id))
    .map((id) => {
      const node = nodeOf(world, id);
      if (node.kind === 'server') return ofServer(node as Node<ProposerState & LearnerState>, world);
      return node.kind === 'proposer'
        ? ofProposer(node as Node<ProposerState>, world)
        : ofLearner(node as Node<LearnerState>, world);
    });
}
