/**
 * FloodSet: for f + 1 rounds every process relays the new values, then decides the highest value it knows.
 */
import { type Effect, note, send, set, start } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import type { Options } from '../../engine/world.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { withHeard } from './manual.ts';
import {
  type ConsensusBody,
  decisionOf,
  type Heard,
  isFlood,
  type ProcessState,
  type Value,
} from './state.ts';
import { union, without } from './values.ts';

type Self = Context<ProcessState, ConsensusBody>;
type Plan = readonly Effect<ProcessState, ConsensusBody>[];

const { onMessage, onTimer, onBoot } = bareRulesFor<ProcessState, ConsensusBody>();

const LYNCH = 'Lynch, Distributed Algorithms (FloodSet)';

/** The decision on conflicting values with CSW-DEFAULT off. It may violate validity. */
const DEFAULT: Value = '99';

/** Among f + 1 rounds at least one has no crash, and after it all processes know the same values. */
export const roundsOf = (options: Options, isEnabled: (rule: string) => boolean): number =>
  Number(options.f) + (isEnabled('CSW-ROUNDS') ? 1 : 0);

const rounds = (c: Self): number => roundsOf(c.options, (rule) => c.isEnabled(rule));

/** Switching CSW-ROUNDS off in round f + 1 leaves a process beyond the last round. */
const isLast = (c: Self): boolean => c.self.round >= rounds(c);

/** Without timeouts, round 1 ends only when every peer's message has arrived. */
const waits = (c: Self): boolean =>
  !c.isEnabled('CSW-CLOCK') &&
  c.self.round === 1 &&
  c.peers.some((peer) => !c.self.heard.some(({ from }) => from === peer) && !hasReceivedFrom(c.self, peer));

const hasReceivedFrom = ({ buffered }: ProcessState, peer: string): boolean =>
  buffered.some(({ from }) => from === peer);

/** Whether a timeout may start the next round. */
const mayAdvance = (c: Self): boolean => !c.self.hasHalted && !c.self.hasMissedRounds && !waits(c);

/** The values to send at the start of a round. */
const news = (c: Self): readonly Value[] =>
  c.self.round === 0 || c.isEnabled('CSW-RELAY') ? c.self.unrelayed : [];

/** The decision function. Processes that know the same values must get the same result. */
function choice(c: Self, known: readonly Value[]): Value | undefined {
  if (!c.isEnabled('CSW-SAME') && c.self.input !== null) return c.self.input;
  return !c.isEnabled('CSW-DEFAULT') && known.length > 1 ? DEFAULT : known.at(-1);
}

/** Records a decision, unless there is no value or it repeats the last one. */
function decide(c: Self, known: readonly Value[]): Plan {
  const value = choice(c, known);
  return value === undefined || decisionOf(c.self) === value
    ? []
    : [set<ProcessState>({ decisions: [...c.self.decisions, value] })];
}

const sendAll = (c: Self, values: readonly Value[]): Plan => {
  const round = c.self.round + 1;
  return [
    ...c.peers.map((to) => send(to, { type: 'Values', round, values } as const)),
    set<ProcessState>({ round, unrelayed: [] }),
    start('round'),
  ];
};

/** Merges the buffered messages of finished rounds into the state. */
function mergeBuffered({ self }: Self): Pick<ProcessState, 'known' | 'unrelayed' | 'buffered' | 'heard'> {
  const isOver = ({ round }: { readonly round: number }): boolean => round <= self.round;
  const finished = self.buffered.filter(isOver);
  const values = union(
    [],
    finished.flatMap((one) => one.values),
  );
  const heard = finished.reduce<readonly Heard[]>(
    (all, one) => withHeard(all, one.from, one.values),
    self.heard,
  );
  return {
    known: union(self.known, values),
    unrelayed: union(self.unrelayed, without(values, self.known)),
    buffered: self.buffered.filter((one) => !isOver(one)),
    heard,
  };
}

export const floodRules = {
  // A process that restarts may have missed a round, so it stays out.
  'FL.0': onBoot({
    cite: `${LYNCH}: rounds`,
    when: ({ self, options }) => self.began || isFlood(options),
    then: ({ self }) =>
      self.began
        ? [set<ProcessState>({ hasMissedRounds: true })]
        : [set<ProcessState>({ began: true }), start('round')],
  }),

  // Ends a round. One of the next four rules then decides or starts the next.
  'FL.3': onTimer('round', {
    cite: `${LYNCH}: W := W ∪ received values`,
    when: ({ self }) => self.round > 0,
    then: (c) => {
      if (waits(c)) return [start('round'), note('waits')];
      const taken = mergeBuffered(c);
      const early = !c.isEnabled('CSW-ONCE') && !isLast(c) ? decide(c, taken.known) : [];
      return [set<ProcessState>(taken), ...early];
    },
    continues: true,
  }),

  'FL.4': onTimer('round', {
    cite: `${LYNCH}: after f+1 rounds`,
    when: (c) => mayAdvance(c) && isLast(c),
    then: (c) => {
      const plan = decide(c, c.self.known);
      const isDone = plan.length > 0 || c.self.decisions.length > 0;
      return [...plan, ...(isDone ? [set<ProcessState>({ hasHalted: true })] : [note('nothing')])];
    },
  }),

  'FL.1': onTimer('round', {
    cite: `${LYNCH}: round 1`,
    when: (c) => mayAdvance(c) && c.self.round === 0 && c.self.input !== null,
    then: (c) => sendAll(c, news(c)),
  }),

  'FL.2': onTimer('round', {
    cite: `${LYNCH}: rounds 2 to f+1`,
    when: (c) => mayAdvance(c) && c.self.round > 0 && news(c).length > 0,
    then: (c) => sendAll(c, news(c)),
  }),

  // Nothing new to relay.
  'FL.2q': onTimer('round', {
    cite: `${LYNCH}: sending only new values`,
    when: mayAdvance,
    then: ({ self }) => [set<ProcessState>({ round: self.round + 1, unrelayed: [] }), start('round')],
  }),

  'FL.5': onMessage('Values', {
    cite: `${LYNCH}: synchronous rounds`,
    then: ({ self, from, message }) =>
      self.hasHalted || self.hasMissedRounds
        ? [note('ignored')]
        : [
            set<ProcessState>({
              buffered: [...self.buffered, { from, round: message.round, values: message.values }],
            }),
          ],
  }),
};
