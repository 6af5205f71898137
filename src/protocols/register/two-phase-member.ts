/** A member in the two-phase quorum write: it proposes times, and is locked while a write is pending. */
import { type Effect, note, send, set } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import {
  ADDED,
  cite,
  isLater,
  type PendingWrite,
  type TwoPhaseBody,
  type TwoPhaseMember,
  writerOf,
} from './two-phase-state.ts';

type Member = Context<TwoPhaseMember, TwoPhaseBody>;
const forMembers = bareRulesFor<TwoPhaseMember, TwoPhaseBody>();

const inTime = (a: PendingWrite, b: PendingWrite): number => (isLater(a.time, b.time) ? 1 : -1);

/**
 * Applies committed writes in timestamp order, stopping at an undecided one that could precede them. Then
 * serves waiting readers.
 */
function settle(c: Member, from: TwoPhaseMember): readonly Effect<TwoPhaseMember, TwoPhaseBody>[] {
  let { held } = from;
  let pending = [...from.pending].sort(inTime);
  while (
    pending[0] &&
    (c.isEnabled('QSW-ORDER') ? pending[0].isFinal : pending.some(({ isFinal }) => isFinal))
  ) {
    const first = pending.find(({ isFinal }) => isFinal)!;
    if (isLater(first.time, held) || !c.isEnabled('QSW-ORDER')) held = { ...first.time, value: first.value };
    pending = pending.filter((one) => one !== first);
  }
  const isFree = pending.length === 0;
  return [
    set<TwoPhaseMember>({ ...from, held, pending, ...(isFree && { readers: [] }) }),
    ...(isFree
      ? from.readers.map(({ client, seq }) => send(client, { type: 'Answer', seq, ...held } as const))
      : []),
  ];
}

export const memberRules = {
  'M.1': forMembers.onMessage('Propose', {
    cite,
    when: ({ self, message }) => !self.finishedWrites.includes(message.write),
    then: (c) => {
      const { write, value } = c.message;
      const before = c.self.pending.find((one) => one.write === write);
      const time = before?.time ?? { t: c.self.clock + 1, by: c.id };
      return [
        ...(before
          ? []
          : [
              set<TwoPhaseMember>({
                clock: time.t,
                pending: [...c.self.pending, { write, value, time, isFinal: false }].sort(inTime),
              }),
            ]),
        send(c.from, { type: 'OK', write, ...time }),
      ];
    },
  }),

  'M.2': forMembers.onMessage('Commit', {
    cite,
    then: (c) => {
      const { write, value, t, by } = c.message;
      const isOver = c.self.finishedWrites.includes(write);
      const others = c.self.pending.filter((one) => one.write !== write);
      const next: TwoPhaseMember = {
        ...c.self,
        clock: Math.max(c.self.clock, t),
        finishedWrites: isOver ? c.self.finishedWrites : [...c.self.finishedWrites, write],
        pending: isOver ? c.self.pending : [...others, { write, value, time: { t, by }, isFinal: true }],
      };
      return [...settle(c, next), send(c.from, { type: 'Done', write })];
    },
  }),

  'M.3': forMembers.onMessage('Abort', {
    cite,
    then: (c) =>
      settle(c, {
        ...c.self,
        finishedWrites: [...c.self.finishedWrites.filter((one) => one !== c.message.write), c.message.write],
        pending: c.self.pending.filter(({ write }) => write !== c.message.write),
      }),
  }),

  // The reader is retrying, so the Commit or Abort that it waits for may have been lost.
  'M.4i': forMembers.onMessage('Read', {
    cite: ADDED,
    continues: true,
    when: ({ self, from, message }) =>
      self.readers.some(({ client, seq }) => client === from && seq === message.seq),
    then: ({ self }) =>
      self.pending
        .filter(({ isFinal }) => !isFinal)
        .map(({ write }) => send(writerOf(write), { type: 'Inquire', write } as const)),
  }),

  // A pending write may already be committed elsewhere, so the reader waits.
  'M.4': forMembers.onMessage('Read', {
    cite,
    when: (c) => c.self.pending.length > 0 && c.isEnabled('QSW-LOCK'),
    then: ({ self, from, message: { seq } }) => [
      set<TwoPhaseMember>({
        readers: [...self.readers.filter(({ client }) => client !== from), { client: from, seq }],
      }),
    ],
  }),

  'M.5': forMembers.onMessage('Read', {
    cite,
    then: ({ self, from, message: { seq } }) => [send(from, { type: 'Answer', seq, ...self.held })],
  }),

  // The write has already ended, and must not lock the replica again.
  'M.6': forMembers.onMessage('Propose', {
    cite,
    then: () => [note('ignored')],
  }),

  'M.7': forMembers.onMessage('Advance', {
    cite: ADDED,
    then: ({ self, from, message: { seq, t } }) => [
      set<TwoPhaseMember>({ clock: Math.max(self.clock, t) }),
      send(from, { type: 'Advanced', seq }),
    ],
  }),
};
