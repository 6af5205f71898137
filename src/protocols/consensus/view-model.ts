/** The view model: a card per process and a table of received values. */
import type {
  FaultBound,
  MessageDisplay,
  CardLine,
  NodeDisplay,
  Field,
  Received,
  ReceivedCell,
  ReceivedRow,
  ViewModel,
  ValueDisplay,
} from '../../engine/view-model.ts';
import { capitalized } from '../../engine/words.ts';
import type { Message, Node, NodeId, World } from '../../engine/world.ts';
import { field } from '../kit/field.ts';
import { withHeard } from './manual.ts';
import { roundsOf } from './flood.ts';
import { progressInWords } from './properties.ts';
import { type ConsensusBody, decisionOf, type Heard as ClaimResult, type ProcessState } from './state.ts';
import { hueOfValue, valuesInWords, union, valueDisplay } from './values.ts';

type Process = Node<ProcessState>;

const processesOf = (world: World): readonly Process[] => world.nodes as readonly Process[];

const inputInWords = ({ input }: ProcessState): string => `X = ${input ?? '?'}`;

/** All received values, including those buffered for an unfinished round. */
const receivedBy = ({ heard, buffered }: ProcessState): readonly ClaimResult[] =>
  buffered.reduce<readonly ClaimResult[]>((all, { from, values }) => withHeard(all, from, values), heard);

/** FloodSet's set W, with the values that have arrived in the current round. */
const knownBy = ({ known, buffered }: Pick<ProcessState, 'known' | 'buffered'>): readonly string[] =>
  union(
    known,
    buffered.flatMap(({ values }) => values),
  );

function cardOf(
  { decisions, hasHalted, hasMissedRounds, ...state }: ProcessState,
  up: boolean,
): readonly CardLine[] {
  const proposes: CardLine = { text: inputInWords({ decisions, hasHalted, hasMissedRounds, ...state }) };
  if (decisions.length > 0)
    return [
      proposes,
      { text: `decided ${decisions.join(', ')}`, short: `✓ ${decisions.join(', ')}`, strong: true },
    ];
  if (!up) return [proposes];
  if (hasHalted) return [proposes, { text: 'halted', strong: true }];
  // During FloodSet's rounds, show the value that it would decide now.
  const highest = knownBy(state).at(-1);
  if (state.began && !hasMissedRounds && highest !== undefined) return [proposes, { text: `max ${highest}` }];
  return [proposes, { text: hasMissedRounds ? 'inactive' : 'undecided' }];
}

function nodeDisplay(node: Process, world: World): NodeDisplay {
  const { state, up, timers } = node;
  const decided = decisionOf(state);
  const hue = decided === undefined ? 0 : hueOfValue(decided, world);
  const byRounds = state.began;
  return {
    role: !up ? 'crashed' : byRounds && decided !== undefined && state.hasHalted ? 'decided' : 'process',
    mark: 'none',
    epoch: { word: 'round', isRound: true, number: byRounds ? state.round : 0, hue },
    card: cardOf(state, up),
    received: receivedBy(state).flatMap(({ values }) => values.map((value) => valueDisplay(value, world))),
    ...(state.input !== null && { proposal: valueDisplay(state.input, world) }),
    ...(decided !== undefined && { decision: valueDisplay(decided, world) }),
    ...(byRounds &&
      up &&
      !state.hasHalted &&
      !state.hasMissedRounds && { badge: `{${knownBy(state).join(', ')}}` }),
    ...(timers.round && !world.held && { timer: 'round' }),
  };
}

/** A message's glyph: a short value as it is, otherwise a symbol. */
const glyphOf = (value = ''): string => (value.length > 2 ? '=' : value);

function messageDisplay({ from, to, body }: Message<ConsensusBody>, world: World): MessageDisplay {
  if (body.type === 'Value') {
    const word = valueDisplay(body.value, world);
    return {
      label: /^\d/.test(body.value) ? `X = ${body.value}` : body.value,
      glyph: glyphOf(body.value),
      shape: 'request',
      tone: word.tone,
      value: word,
      says: `${from} to ${to}: proposal ${body.value}.`,
    };
  }
  // FloodSet decides the highest value, so that one stands for the set.
  const highest = union(body.values, []).at(-1);
  const tone = highest === undefined ? 'plain' : valueDisplay(highest, world).tone;
  return {
    label: valuesInWords(body.values),
    glyph: glyphOf(highest),
    shape: 'request',
    tone,
    says: `${from} to ${to}, round ${body.round}: ${valuesInWords(body.values)}.`,
  };
}

function fields({ state }: Process): readonly Field[] {
  const { input, decisions, hasHalted, began, round, known, unrelayed } = state;
  return [
    field('input', input ?? '', true, 'Its proposal, which never changes.'),
    field('decided', decisions.join(', '), true, 'Its decision, which should be at most one value.'),
    field('halted', hasHalted ? 'yes' : 'no', true, 'Whether it has halted.'),
    field(
      'received',
      receivedBy(state)
        .map(({ from, values }) => `${from} ${values.join(' ')}`)
        .join(', '),
      false,
      'The values received from each process.',
    ),
    ...(began
      ? [
          field('round', String(round), false, 'Its current round; 0 before the first.'),
          field('W', known.join(' '), false, 'All the values it knows.'),
          field('fresh', unrelayed.join(' '), false, 'The values that it has not relayed yet.'),
        ]
      : []),
  ];
}

/** The table cell for one sender. Several values are joined into one text. */
function receivedCell(
  told: ClaimResult | undefined,
  from: NodeId,
  missing: boolean,
  world: World,
): ReceivedCell {
  const [only, ...more] = told?.values ?? [];
  const said: ValueDisplay | undefined =
    only === undefined
      ? undefined
      : more.length === 0
        ? valueDisplay(only, world)
        : { text: told!.values.join(','), tone: 'plain' };
  return { path: [from], missing: said === undefined && missing, relayed: [], ...(said && { value: said }) };
}

function receivedRow({ id, state, up }: Process, world: World): ReceivedRow {
  const told = receivedBy(state);
  const decided = decisionOf(state);
  const byRounds = state.began;
  const known = union(
    state.known,
    told.flatMap(({ values }) => values),
  );
  const why = !up
    ? 'crashed'
    : decided === undefined
      ? state.hasHalted
        ? 'halted'
        : state.hasMissedRounds
          ? 'inactive'
          : 'not yet'
      : byRounds
        ? `of ${valuesInWords(known)}`
        : '';
  return {
    node: id,
    label: `${id}: ${inputInWords(state)}`,
    traitor: false,
    cells: processesOf(world).map((other) =>
      other.id === id
        ? undefined
        : receivedCell(
            told.find(({ from }) => from === other.id),
            other.id,
            byRounds && (state.round > 1 || state.hasHalted),
            world,
          ),
    ),
    // This protocol has no majority vote.
    votes: [],
    ...(decided !== undefined && { result: valueDisplay(decided, world) }),
    why,
  };
}

/** A one-sentence summary of the decisions. */
function summary(world: World): string {
  const decided = union(
    [],
    processesOf(world).flatMap(({ state }) => state.decisions),
  );
  const progress = progressInWords(world);
  const sentence = `${capitalized(progress)}.`;
  if (decided.length === 0) return sentence;
  const many =
    decided.length === 1
      ? `Decided: ${decided[0]}.`
      : `Decided: ${valuesInWords(decided)}. Agreement is violated.`;
  return `${many} ${sentence}`;
}

const received = (world: World): Received => ({
  columns: world.nodes.map(({ id }) => ({ node: id, label: `from ${id}` })),
  rows: processesOf(world).map((process) => receivedRow(process, world)),
  result: 'decided',
  says: summary(world),
});

/** Compares the crashes with the number that FloodSet tolerates. Manual mode has no bound. */
function faultBound(world: World): FaultBound | undefined {
  if (!processesOf(world).some(({ state }) => state.began)) return undefined;
  const rounds = roundsOf(world.setup.options, (rule) => !world.off.includes(rule));
  const crashes = processesOf(world).filter(({ up, state }) => !up || state.hasMissedRounds).length;
  const tolerated = Math.max(0, rounds - 1);
  return {
    holds: crashes <= tolerated && rounds > 0,
    says: `${rounds} ${rounds === 1 ? 'round tolerates' : 'rounds tolerate'} ${tolerated} ${tolerated === 1 ? 'crash' : 'crashes'}; ${crashes} so far.`,
  };
}

export const viewModel: ViewModel = {
  nodeDisplay: (node, world) => nodeDisplay(node as Process, world),
  messageDisplay: (message, world) => messageDisplay(message as Message<ConsensusBody>, world),
  log: () => undefined,
  pointers: () => [],
  fields: (node) => fields(node as Process),
  machine: () => [],
  quorums: () => [],
  received,
  faultBound,
};

/** The title of a message's column. A value that is sent by hand belongs to no round, so its sender is named. */
export function phaseOf(message: Message): string {
  const { from, body } = message as Message<ConsensusBody>;
  return body.type === 'Value' ? `from ${from}` : `round ${body.round}`;
}
