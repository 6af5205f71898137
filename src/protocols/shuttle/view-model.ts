/** The view model: the MDM, the computers on its bus and the oscilloscope. */
import type {
  FaultBound,
  MessageDisplay,
  NodeDisplay,
  Field,
  RunEvent,
  Received,
  ViewModel,
  Quorum,
  Signal,
  ValueDisplay,
} from '../../engine/view-model.ts';
import { listInWords } from '../../engine/words.ts';
import type { Message, Node, NodeId, World } from '../../engine/world.ts';
import { field } from '../kit/field.ts';
import { type Computer, computersOf } from './properties.ts';
import { levelInWords, samplesOf, thresholdOf } from './signal.ts';
import type { MdmState, ComputerState, ShuttleBody } from './state.ts';
import { majorityOf } from './vote.ts';
import { splitOf, statesIn, votedOut } from './split.ts';
import type { FaultHistory } from '../../engine/faulty.ts';

/** Numbers the groups of computers with equal states, starting at 1 for the largest. */
export function groupNumbers(world: World): ReadonlyMap<NodeId, number> {
  const computers = computersOf(world);
  const sizes = new Map<string, number>();
  for (const { state } of computers) sizes.set(state.state, (sizes.get(state.state) ?? 0) + 1);
  const texts = [...sizes].sort(([, a], [, b]) => b - a).map(([text]) => text);
  return new Map(computers.map(({ id, state }) => [id, texts.indexOf(state.state) + 1]));
}

/** Hues by group number. */
const HUES = [0, 2, 3, 5, 6, 7] as const;
const hueOfGroup = (group: number): number => HUES[group] ?? 1;

function mdmDisplay({ state, up, timers }: Node<MdmState>, world: World): NodeDisplay {
  const last = samplesOf(world.setup.options)[state.next - 1];
  const isMarginal = last !== undefined && last.level < 1;
  return {
    role: up ? 'unit FA2' : 'crashed',
    mark: 'none',
    epoch: { word: 'sample', number: state.next, hue: 0 },
    ...(last && { badge: `sends ${levelInWords(last.level)}`, result: levelInWords(last.level) }),
    ...(isMarginal && { thought: 'I said 1. What comes out is a matter of opinion.' }),
    ...(timers.sample && !world.held && { timer: 'sample' }),
  };
}

/** The latest reading, for the card. */
function readInWords({ phase, reading, readings }: ComputerState): string {
  const bit = phase === 'reading' ? reading : readings.at(-1);
  if (bit === undefined || bit === null) return 'nothing read';
  return bit === '-' ? 'no signal' : `reads ${bit}`;
}

function computerDisplay({ id, state, up, timers }: Computer, world: World): NodeDisplay {
  const isOut = votedOut(world).includes(id);
  const group = groupNumbers(world).get(id) ?? 1;
  const ring = timers.exchange ? 'exchange' : timers.compare ? 'compare' : undefined;
  return {
    role: !up ? 'crashed' : state.split && !isOut ? 'no majority' : 'computer',
    mark: 'none',
    epoch: { word: 'group', number: group, hue: isOut || state.state === '' ? 0 : hueOfGroup(group) },
    card: [
      { text: isOut ? 'voted out' : readInWords(state) },
      { text: state.state === '' ? 'empty' : state.state, strong: true },
    ],
    ...(ring !== undefined && !world.held && { timer: ring }),
  };
}

function messageDisplay({ from, to, body }: Message<ShuttleBody>): MessageDisplay {
  switch (body.type) {
    case 'Signal': {
      const level = levelInWords(body.level);
      return {
        label: level,
        glyph: '~',
        shape: 'heartbeat',
        tone: body.level < 1 ? 'gold' : 'plain',
        says: `${from} to ${to}, on the bus: a 1 at level ${level}.`,
      };
    }
    case 'Heard':
      return {
        label: `read ${body.bit}`,
        glyph: body.bit,
        shape: 'request',
        tone: 'accent',
        value: { text: body.bit, tone: 'accent' },
        says: `${from} to ${to}: I read ${body.bit}.`,
      };
    case 'State':
      return {
        label: body.text,
        glyph: '=',
        shape: 'success',
        tone: 'plain',
        says: `${from} to ${to}: my state is ${body.text}.`,
      };
  }
}

function fields(node: Node, world: World): readonly Field[] {
  if (node.kind === 'box') {
    const { next } = node.state as MdmState;
    const { options } = world.setup;
    const due = samplesOf(options)[next];
    return [
      field('next', String(next), true, 'How many samples it has put on the bus.'),
      field('level', due ? levelInWords(due.level) : '', false, 'The signal level of its next 1.'),
      field('diode', String(options.diode), true, 'The condition of the diode in its bus interface.'),
    ];
  }
  const { reading, inputs, state, votedOut } = node.state as ComputerState;
  return [
    field('threshold', levelInWords(thresholdOf(node.id)), true, 'The lowest level that it reads as 1.'),
    field('reading', reading ?? '', false, 'Its latest reading.'),
    field('inputs', inputs.join(' '), false, 'Its input for each sample.'),
    field('state', state, false, 'The state computed from its inputs.'),
    field('out', votedOut.join(', '), false, 'The computers that it considers faulty.'),
  ];
}

/** The agreeing majority among the computers not voted out. */
function quorums({ after }: RunEvent): readonly Quorum[] {
  const out = votedOut(after);
  const inside = computersOf(after).filter(({ id, up }) => up && !out.includes(id));
  const states = statesIn(inside);
  const right = majorityOf(states);
  if (right === undefined || right === '') return [];
  const members = inside.filter(({ state }) => state.state === right).map(({ id }) => id);
  // Only the first false exclusion is reported as a violation, but the later ones are no better.
  const isUnjust = computersOf(after).some(
    ({ id, up, state: { state } }) => up && out.includes(id) && !right.startsWith(state),
  );
  // Once the remaining computers all agree, their count alone would not explain the warning.
  const reason = isUnjust && members.length === states.size ? `; ${listInWords(out)} voted out` : '';
  const says = `${members.length} of ${states.size} in state ${right}${reason}`;
  return [{ members, says, decides: true, ...(isUnjust && { tone: 'bad' }) }];
}

const valueDisplay = (bit: string): ValueDisplay => ({ text: bit, tone: bit === '1' ? 'accent' : 'plain' });

/** The table of exchanged readings for the last sample; undefined if RM-INPUTS is off. */
function received(world: World): Received | undefined {
  if (world.off.includes('RM-INPUTS')) return undefined;
  const computers = computersOf(world);
  return {
    columns: computers.map(({ id }) => ({ node: id, label: `${id} read` })),
    rows: computers.map(({ id, state }) => {
      const isOpen = state.phase === 'reading';
      const input = state.inputs.at(-1) ?? '';
      const bits = computers.map(({ id: other }, i): string | undefined => {
        if (!isOpen) return input[i];
        return other === id
          ? (state.reading ?? undefined)
          : state.reports.find(({ from }) => from === other)?.bit;
      });
      const ones = bits.filter((bit) => bit === '1').length;
      return {
        node: id,
        label: id,
        traitor: false,
        cells: bits.map((bit, i) => ({
          path: [computers[i]!.id],
          missing: bit === '-',
          relayed: [],
          ...(bit !== undefined && bit !== '-' && { value: valueDisplay(bit) }),
        })),
        votes: isOpen ? [] : [...input].map(valueDisplay),
        ...(!isOpen && state.state !== '' && { result: valueDisplay(state.state.at(-1)!) }),
        why:
          isOpen || input === ''
            ? ''
            : 2 * ones === computers.length
              ? 'a tie counts as 0'
              : `${ones} of ${computers.length} read 1`,
      };
    }),
    result: 'input',
    says: 'All computers apply the same majority rule to the same readings.',
  };
}

/** What the oscilloscope shows, in a sentence. */
function summary(world: World): string {
  const split = splitOf(world);
  const out = votedOut(world);
  const apart = split.includes('-');
  if (split === '') return 'The computers share one bus, but each has its own threshold for a 1.';
  if (!apart && world.off.includes('RM-INPUTS'))
    return 'The states agree so far. Each computer uses its own reading.';
  if (!apart) return 'All computers use the same input, whatever each one read.';
  const lost = computersOf(world).some(({ state }) => state.split);
  if (lost) return 'No state has a majority.';
  return out.length === 0 ? 'The states have diverged.' : `Voted out: ${listInWords(out)}.`;
}

function signal(world: World): Signal {
  const computers = computersOf(world);
  const out = votedOut(world);
  const groups = groupNumbers(world);
  return {
    samples: samplesOf(world.setup.options).map(({ label, level }, i) => ({
      label,
      level,
      bits: computers.flatMap(({ id, state }) => {
        const bit = state.sample === i && state.phase === 'reading' ? state.reading : state.readings[i];
        return bit === undefined || bit === null ? [] : [{ node: id, bit }];
      }),
    })),
    thresholds: computers.map(({ id }) => ({ node: id, level: thresholdOf(id) })),
    states: computers.map(({ id, state }) => ({
      node: id,
      text: state.state,
      group: out.includes(id) ? 0 : (groups.get(id) ?? 1),
    })),
    split: splitOf(world),
    says: summary(world),
  };
}

/** Four nodes tolerate one Byzantine fault, provided that they exchange their readings. */
function faultBound(world: World, history?: unknown): FaultBound {
  const parts = computersOf(world).length + 1;
  const asks = !world.off.includes('RM-INPUTS');
  const enough = parts >= 4;
  const says = `An MDM and ${parts - 1} computers ${enough ? 'can' : 'cannot'} tolerate one Byzantine fault`;
  if (!enough) return { holds: false, says: `${says}: that takes four nodes.` };
  const { length: faulty } = world.nodes.filter(
    ({ id, kind, up }) =>
      !up ||
      id in world.byzantine ||
      (history as FaultHistory | undefined)?.faulty.includes(id) === true ||
      (kind === 'box' && world.setup.options.diode === 'cracked'),
  );
  if (faulty > 1) return { holds: false, says: `${says}, but ${faulty} of them are faulty.` };
  return asks
    ? { holds: true, says: `${says} by exchanging their readings.` }
    : { holds: false, says: `${says}, but only if they exchange their readings.` };
}

export const viewModel: ViewModel = {
  names: { Heard: 'Reading' },
  nodeDisplay: (node, world) =>
    node.kind === 'box'
      ? mdmDisplay(node as Node<MdmState>, world)
      : computerDisplay(node as Computer, world),
  messageDisplay: (message) => messageDisplay(message as Message<ShuttleBody>),
  phaseOf: ({ body }) => (body.type === 'Signal' ? 'Signal' : undefined),
  log: () => undefined,
  pointers: () => [],
  fields,
  machine: () => [],
  quorums,
  rows: ({ setup }) =>
    [setup.cluster.byKind.get('box') ?? [], setup.cluster.byKind.get('computer') ?? []].filter(
      (row) => row.length > 0,
    ),
  received,
  signal,
  faultBound,
};
