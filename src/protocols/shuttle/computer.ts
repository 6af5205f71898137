/** A general purpose computer: it reads the bus, computes, and compares its state with the others'. */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { NodeId } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { read } from './signal.ts';
import type { Bit, ComputerState, ShuttleBody } from './state.ts';
import { groupsOf, majorityOf } from './vote.ts';

type Self = Context<ComputerState, ShuttleBody>;
type Plan = readonly Effect<ComputerState, ShuttleBody>[];

const { onMessage, onTimer } = bareRulesFor<ComputerState, ShuttleBody>();

const BUS = 'MIL-STD-1553: a multi-drop bus';
const OM = 'Lamport, Shostak and Pease 1982, OM(1)';
const VOTE = 'redundancy management of the shuttle';

/** The placeholder for a missing signal or report. */
const MISSED = '-';

/** Whether a message concerns the sample being read or a later one. */
const isInTime = ({ self }: Self, sample: number): boolean =>
  sample > self.sample || (sample === self.sample && self.phase === 'reading');

/** Starts a sample when its first message arrives. */
const startSample = ({ self }: Self, sample: number): Plan =>
  sample > self.sample
    ? [set<ComputerState>({ sample, phase: 'reading', reading: null, reports: [] }), start('exchange')]
    : [];

const reportsOf = ({ self }: Self, sample: number) => (sample > self.sample ? [] : self.reports);

/** The vector of readings, such as `1110`; only its own reading if RM-INPUTS is off. */
function inputOf(c: Self): string {
  const own = c.self.reading ?? MISSED;
  if (!c.isEnabled('RM-INPUTS')) return own;
  const bitOf = (id: NodeId): string =>
    id === c.id ? own : (c.self.reports.find(({ from }) => from === id)?.bit ?? MISSED);
  return c.idsOf('computer').map(bitOf).join('');
}

/** The majority of a vector: 1 if more than half read 1. */
function agreed(c: Self, input: string): Bit {
  const ones = [...input].filter((bit) => bit === '1').length;
  if (!c.isEnabled('RM-TIE') && 2 * ones === input.length) return c.self.reading ?? '0';
  return 2 * ones > input.length ? '1' : '0';
}

/** The states of the computers not voted out, including its own. */
function statesIn(c: Self): ReadonlyMap<NodeId, string> {
  const said = (id: NodeId): string =>
    id === c.id
      ? c.self.state
      : (c.self.peerStates.find(({ from, sample }) => from === id && sample === c.self.sample)?.text ??
        `silent ${id}`);
  return new Map(
    c
      .idsOf('computer')
      .filter((id) => !c.self.votedOut.includes(id))
      .map((id) => [id, said(id)]),
  );
}

export const computerRules = {
  'IN.1': onMessage('Signal', {
    cite: BUS,
    then: (c) => {
      const { sample, level } = c.message;
      return isInTime(c, sample)
        ? [...startSample(c, sample), set<ComputerState>({ reading: read(c.id, level) })]
        : [note('late')];
    },
    continues: true,
  }),

  // Computers can read a marginal signal differently, so they exchange readings before using one.
  'IN.2': onMessage('Signal', {
    cite: OM,
    when: (c) => c.isEnabled('RM-INPUTS') && c.self.sample === c.message.sample && c.self.phase === 'reading',
    then: ({ self, peers, message: { sample } }) =>
      peers.map((to) => send(to, { type: 'Heard', sample, bit: self.reading! })),
  }),

  'IN.3': onMessage('Heard', {
    cite: OM,
    then: (c) => {
      const { sample, bit } = c.message;
      if (!isInTime(c, sample)) return [note('late')];
      const reports = [...reportsOf(c, sample).filter(({ from }) => from !== c.from), { from: c.from, bit }];
      return [...startSample(c, sample), set<ComputerState>({ reports })];
    },
  }),

  'IN.4': onTimer('exchange', {
    cite: `${OM}: majority`,
    then: (c) => {
      const { sample, inputs, readings, reading } = c.self;
      const input = inputOf(c);
      const state = c.self.state.padEnd(sample, MISSED) + agreed(c, input);
      const missed = Array.from({ length: sample - inputs.length }, () => MISSED);
      return [
        set<ComputerState>({
          phase: 'comparing',
          inputs: [...inputs, ...missed, input],
          readings: readings.padEnd(sample, MISSED) + (reading ?? MISSED),
          state,
        }),
        ...c.peers.map((to) => send(to, { type: 'State', sample: c.self.sample, text: state } as const)),
        start('compare'),
      ];
    },
  }),

  'RM.1': onMessage('State', {
    cite: VOTE,
    then: ({ self, from, message: { sample, text } }) => [
      set<ComputerState>({
        peerStates: [...self.peerStates.filter((one) => one.from !== from), { from, sample, text }],
      }),
    ],
  }),

  'RM.2': onTimer('compare', {
    cite: `${VOTE}: output voting`,
    then: (c) => {
      const states = statesIn(c);
      const right = majorityOf(states);
      const odd =
        right === undefined ? [] : [...states].filter(([, text]) => text !== right).map(([id]) => id);
      return [
        set<ComputerState>({
          phase: 'idle',
          votedOut: [...c.self.votedOut, ...odd],
          split: right === undefined,
        }),
        ...odd.map((about) => note('voted out', { about })),
        ...(right === undefined ? [note('no majority', { because: groupsOf(states).join('-') })] : []),
      ];
    },
  }),
};
