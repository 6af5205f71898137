/** The view model: the coordinator above the participants, with cards that show their durable state. */
import type {
  CardLine,
  Tone,
  NodeDisplay,
  Field,
  RunEvent,
  ViewModel,
  Quorum,
} from '../../engine/view-model.ts';
import { listInWords, plural } from '../../engine/words.ts';
import type { World } from '../../engine/world.ts';
import { declaredFacts } from '../../engine/declared-facts.ts';
import { field } from '../kit/field.ts';
import { messageDisplayFrom, type MessageTable } from '../kit/message-display.ts';
import { declaredTally } from '../kit/declared-display.ts';
import { type Coordinator, coordinatorOf, type Member, type Participant, participantsOf } from './nodes.ts';
import {
  type CommitBody,
  type CoordinatorState,
  decisionOf,
  pastTense,
  isInDoubt,
  type Outcome,
  type ParticipantState,
} from './state.ts';
import { isKnownBlocked, isRefusal, coordinatorFacts } from './facts.ts';

const facts = declaredFacts({ coordinator: coordinatorFacts });

/** Hues for undecided, in doubt, committed and aborted. */
const OPEN = 0;
const DOUBT = 'amber';
const HUES: Readonly<Record<Outcome, Tone>> = { commit: 'ok', abort: 'indigo' };

const withHue = (hue: number | Tone): Pick<NodeDisplay, 'epoch'> => ({ epoch: { word: '', number: 0, hue } });

function timerDisplay({ timers }: Member, world: World): Pick<NodeDisplay, 'timer'> {
  const [ring] = Object.keys(timers);
  return world.held || ring === undefined ? {} : { timer: ring };
}

const hasAcks = (world: World): boolean => world.setup.options.acks === true;

/** The coordinator's progress: votes first, then acknowledgments. */
function progressInWords({ state, up }: Coordinator, world: World): string {
  const size = participantsOf(world).length;
  if (!state.began) return 'not started';
  if (!up) return 'on disk';
  if (decisionOf(state) === null) return `${state.yes.length} of ${size} yes`;
  if (state.unwritten !== null) return 'not on disk';
  if (state.isFinished) return 'all acked';
  // `acked` includes a participant that voted no and so owes no ack. Count the outstanding ones instead.
  return hasAcks(world) ? `${plural(size - state.acked.length, 'ack')} due` : 'decision sent';
}

function coordinatorDisplay(node: Coordinator, world: World): NodeDisplay {
  const { state, up } = node;
  const decision = decisionOf(state);
  return {
    role: up ? 'coordinator' : 'crashed',
    mark: 'none',
    ...withHue(decision === null ? OPEN : HUES[decision]),
    card: [{ text: progressInWords(node, world) }, { text: decision ?? 'undecided', strong: true }],
    ...declaredTally(facts.quorums(node, world)),
    ...timerDisplay(node, world),
  };
}

const voteLine = ({ vote, willVote, decision }: ParticipantState): CardLine =>
  vote !== null
    ? { text: `voted ${vote}`, short: vote }
    : decision !== null
      ? { text: 'did not vote', short: 'not voted' }
      : willVote === 'no'
        ? { text: 'will vote no', short: 'plans no' }
        : { text: 'no vote yet', short: 'not voted' };

function statusOf(node: Participant, world: World): string {
  const { state, up } = node;
  if (state.decision !== null) return pastTense(state.decision);
  if (!isInDoubt(state)) return up ? 'working' : 'work lost';
  return isKnownBlocked(node, world) ? 'blocked' : 'in doubt';
}

function participantDisplay(node: Participant, world: World): NodeDisplay {
  const { state, up } = node;
  const hue = state.decision !== null ? HUES[state.decision] : isInDoubt(state) ? DOUBT : OPEN;
  return {
    role: up ? 'participant' : 'crashed',
    mark: up && isInDoubt(state) ? 'question' : 'none',
    ...withHue(hue),
    card: [
      voteLine(state),
      { text: statusOf(node, world), strong: true, ...(state.decision && { short: state.decision }) },
    ],
    ...(up && isInDoubt(state) && { badge: state.isAskingPeers ? 'needs decision' : 'prepared' }),
    ...timerDisplay(node, world),
  };
}

const nodeDisplay = (node: Member, world: World): NodeDisplay =>
  node.kind === 'coordinator' ? coordinatorDisplay(node, world) : participantDisplay(node, world);

const MESSAGES: MessageTable<CommitBody> = {
  Prepare: {
    label: 'prepare',
    glyph: 'prepare',
    tone: 'accent',
    says: 'prepare to commit, and vote yes or no.',
  },
  Yes: {
    label: '✓ yes',
    glyph: '✓',
    shape: 'success',
    tone: 'gold',
    says: 'I vote yes, and have logged my vote.',
  },
  No: { label: '✕ no', glyph: '✕', says: 'I vote no, and have aborted.' },
  Commit: { label: 'commit', glyph: 'commit', tone: 'ok', says: 'the decision is commit.' },
  Abort: { label: 'abort', glyph: 'abort', tone: 'bad', says: 'the decision is abort.' },
  Ack: { label: 'ack', glyph: '·', shape: 'heartbeat', says: 'I acknowledge the decision.' },
  Ask: { label: 'decision?', glyph: 'decision?', tone: 'gold', says: 'I am in doubt. What is the decision?' },
  Unsure: { label: 'in doubt', glyph: '–', shape: 'heartbeat', says: 'I am also in doubt.' },
};

const messageDisplay = messageDisplayFrom<CommitBody>(MESSAGES, { isRefusal });

const PHASES: Readonly<Partial<Record<CommitBody['type'], string>>> = {
  Yes: 'Vote',
  No: 'Vote',
  Commit: 'Decision',
  Abort: 'Decision',
  Ack: 'Ack',
  Unsure: 'InDoubt',
};

function coordinatorFields({
  began,
  yes,
  decision,
  unwritten,
  acked,
  isFinished,
}: CoordinatorState): readonly Field[] {
  return [
    field(
      'began',
      began ? 'yes' : 'no',
      true,
      'Whether the protocol has started. Logged before Prepare is sent.',
    ),
    field('yes', listInWords(yes), false, 'The yes votes received.'),
    field('decision', decision, true, 'Its decision. Logged before it is sent.'),
    ...(unwritten === null
      ? []
      : [field('unwritten', unwritten, false, 'A decision that was sent but not logged.')]),
    field(
      'acked',
      listInWords(acked),
      false,
      'Participants that have acknowledged the decision or do not need it.',
    ),
    field('done', isFinished ? 'yes' : 'no', true, 'Whether it may forget the transaction.'),
  ];
}

function participantFields({
  willVote,
  vote,
  decision,
  isAskingPeers,
  peersInDoubt,
}: ParticipantState): readonly Field[] {
  return [
    field('willVote', willVote, false, 'How it will vote.'),
    field('vote', vote, true, 'Its vote. Logged before it is sent.'),
    field('decision', decision, true, 'The outcome of the transaction at this participant.'),
    field('requested', isAskingPeers ? 'yes' : 'no', false, 'Whether it has requested the decision.'),
    field(
      'peersInDoubt',
      listInWords(peersInDoubt),
      false,
      'Peers that replied that they are also in doubt.',
    ),
  ];
}

/** The yes votes behind a commit decision made in this step. */
function quorums({ before, after }: RunEvent): readonly Quorum[] {
  const { state } = coordinatorOf(after);
  if (decisionOf(state) !== 'commit' || decisionOf(coordinatorOf(before).state) !== null) return [];
  const isAll = state.yes.length === participantsOf(after).length;
  return state.yes.length === 0
    ? []
    : [{ members: state.yes, says: isAll ? 'all voted yes' : 'not unanimous', decides: isAll }];
}

export const viewModel: ViewModel = {
  names: { patience: 'response', Ask: 'DecisionRequest', Unsure: 'InDoubt' },
  nodeDisplay: (node, world) => nodeDisplay(node as Member, world),
  messageDisplay,
  phaseOf: ({ body }) => PHASES[body.type as CommitBody['type']],
  log: () => undefined,
  pointers: () => [],
  fields: (node) => {
    const member = node as Member;
    return member.kind === 'coordinator' ? coordinatorFields(member.state) : participantFields(member.state);
  },
  machine: () => [],
  quorums,
  rows: (world) => [[coordinatorOf(world).id], participantsOf(world).map(({ id }) => id)],
};
