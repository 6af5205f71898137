/** The state, messages and rules of a process in Ben-Or’s algorithm. */
import { type Effect, forget, note, sendSigned, set } from '../../engine/effect.ts';
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import type { ProcessState, Value } from './state.ts';

/** Proposed by a process that saw no majority. */
export const OPEN = '?';

export interface BenOrState extends ProcessState {
  /** Its preferred value in this round and in the previous one. */
  readonly says: Value;
  readonly said: Value;
  readonly waitsFor: 'Report' | 'Proposal';
  /** Its most recent proposal. */
  readonly proposed: Value | null;
  /** The value of the lowest-numbered sender in this round. */
  readonly first: Value;
}
interface RoundMessage<T> {
  readonly type: T;
  readonly round: number;
  readonly value: Value;
}
export type BenOrBody = RoundMessage<'Report'> | RoundMessage<'Proposal'>;
type Self = Context<BenOrState, BenOrBody>;
type Plan = readonly Effect<BenOrState, BenOrBody>[];

export const cite = 'Ben-Or 1983';
const { onBoot, whenEnough } = bareRulesFor<BenOrState, BenOrBody>();

/** The number of crashes tolerated: a minority. */
export const maxCrashes = (size: number): number => Math.ceil(size / 2) - 1;

/** Waits for n − f messages, including its own. Waiting for more could block forever. */
export const needed = (c: SizeContext): number => (c.isEnabled('OSW-WAIT') ? c.size - maxCrashes(c.size) : 1);

const say = (c: Self, type: BenOrBody['type'], round: number, value: Value): Plan => [
  set<BenOrState>({ round, waitsFor: type }),
  forget<BenOrBody>((said) => said.round < round),
  sendSigned(c.idsOf('process'), { type, round, value }),
];

/** Whether the messages belong to the current round and phase, and include the process's own. */
const isCurrentQuorum = (c: Pick<Self, 'self' | 'id' | 'message' | 'proof'>): boolean =>
  !c.self.hasMissedRounds &&
  !c.self.hasHalted &&
  c.self.waitsFor === c.message.type &&
  c.self.round === c.message.round &&
  c.proof.some(({ by }) => by === c.id);

export const benOrRules = {
  'BO.0': onBoot({
    cite,
    then: (c) =>
      c.self.began
        ? [set<BenOrState>({ hasMissedRounds: true })]
        : [set<BenOrState>({ began: true }), ...say(c, 'Report', 1, c.self.says)],
  }),

  // Only one value can have a majority of a round's reports, so all proposals other than “?” agree.
  'BO.1': whenEnough('Report', {
    cite: `${cite}, step 1`,
    needed,
    same: ({ round }) => round,
    when: isCurrentQuorum,
    then: (c) => {
      const values = c
        .idsOf('process')
        .flatMap((id) => c.proof.find(({ by }) => by === id)?.body.value ?? []);
      const most = values.find((value) => values.filter((one) => one === value).length * 2 > c.size);
      const value = c.isEnabled('OSW-WAIT') && c.isEnabled('OSW-MOST') ? (most ?? OPEN) : c.self.says;
      return [
        set<BenOrState>({ proposed: value, first: values[0]! }),
        ...say(c, 'Proposal', c.self.round, value),
        note('proposal', { at: c.self.round, because: value }),
      ];
    },
  }),

  // Any n − f proposals include one of the f + 1 behind a decision, so every other process adopts that value.
  'BO.2': whenEnough('Proposal', {
    cite: `${cite}, steps 2 and 3`,
    needed,
    same: ({ round }) => round,
    when: isCurrentQuorum,
    then: (c) => {
      const { round, first, decisions } = c.self;
      const values = c.proof.flatMap(({ body }) => (body.value === OPEN ? [] : [body.value]));
      const coin = (): Value => (c.roll(round) < 0.5 ? '0' : '1');
      const value = values[0] ?? (c.isEnabled('OSW-COIN') ? coin() : first);
      // It can stop: every process decides at most one round after the first decision.
      if (decisions.length > 0) return [set<BenOrState>({ hasHalted: true })];
      const isSettled = values.length > (c.isEnabled('OSW-WAIT') ? maxCrashes(c.size) : 0);
      return [
        set<BenOrState>({
          says: value,
          said: c.self.says,
          ...(isSettled && { decisions: [value], hasHalted: !c.isEnabled('OSW-WAIT') }),
        }),
        ...say(c, 'Report', round + 1, value),
      ];
    },
  }),
};
