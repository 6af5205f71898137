/** A client in the two-phase quorum write: it coordinates its own reads and writes. */
import { type Effect, note, send, set, start, stop } from '../../engine/effect.ts';
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { canStart, dequeue } from './client-queue.ts';
import { FIRST, type Versioned } from './state.ts';
import {
  ADDED,
  cite,
  isLater,
  type Time,
  type TwoPhaseBody,
  type TwoPhaseClient,
} from './two-phase-state.ts';

type Client = Context<TwoPhaseClient, TwoPhaseBody>;
const forClients = bareRulesFor<TwoPhaseClient, TwoPhaseBody>();
const update = set<TwoPhaseClient>;

/** A write quorum is at least a majority, and a read quorum just large enough to intersect it. */
export const quorumSize = (c: SizeContext, kind: 'read' | 'write'): number => {
  const all = c.idsOf('server').length;
  const writes = Math.max(Math.floor(all / 2) + 1, Math.min(all, Number(c.options.writes)));
  return kind === 'write' ? writes : all + 1 - writes;
};

const nameOf = (c: Pick<Client, 'id' | 'self'>): string => `${c.id} ${c.self.seq}`;
const toAll = (c: Client, body: TwoPhaseBody): readonly Effect<TwoPhaseClient, TwoPhaseBody>[] => [
  ...c.idsOf('server').map((to) => send(to, body)),
  start('patience'),
];
const done = (
  outcome: 'read' | 'write' | 'gave up',
  value: string,
): readonly Effect<TwoPhaseClient, TwoPhaseBody>[] => [
  update({ now: null, last: `${outcome} ${value}` }),
  note(outcome === 'gave up' ? 'aborted' : 'done', { because: value }),
  stop('patience'),
];

export const coordinatorRules = {
  'W.1': forClients.whenever({
    cite,
    when: canStart,
    then: (c) => {
      const { kind, value, queue } = dequeue(c.self);
      const isRead = kind === 'read';
      const seq = c.self.seq + 1;
      const now = {
        kind,
        value,
        phase: isRead ? 'read' : 'propose',
        time: FIRST,
        best: FIRST,
        from: [],
        current: [],
      } as const;
      const body: TwoPhaseBody = isRead
        ? { type: 'Read', seq }
        : { type: 'Propose', write: `${c.id} ${seq}`, value };
      return [update({ queue, seq, now }), note(now.kind, { because: value }), ...toAll(c, body)];
    },
  }),

  // The highest proposed time is above that of every completed write, because write quorums intersect.
  'W.2': forClients.onMessage('OK', {
    cite,
    when: (c) =>
      c.self.now?.phase === 'propose' && c.message.write === nameOf(c) && !c.self.now.from.includes(c.from),
    then: (c) => {
      const now = c.self.now!;
      const said: Time = { t: c.message.t, by: c.message.by };
      const isFirst = now.from.length === 0;
      const time = isFirst || isLater(said, now.time) === c.isEnabled('QSW-HIGHEST') ? said : now.time;
      const from = [...now.from, c.from];
      if (from.length < quorumSize(c, 'write')) return [update({ now: { ...now, time, from } })];
      const version: Versioned = { value: now.value, ...time };
      const commit = [
        update({ committed: { ...c.self.committed, [nameOf(c)]: version } }),
        ...toAll(c, { type: 'Commit', write: nameOf(c), ...version }),
      ];
      return c.isEnabled('QSW-DONE')
        ? [update({ now: { ...now, phase: 'commit', time, from: [] } }), ...commit]
        : [...commit, ...done('write', now.value)];
    },
  }),

  'W.3': forClients.onMessage('Done', {
    cite,
    when: (c) =>
      c.self.now?.phase === 'commit' && c.message.write === nameOf(c) && !c.self.now.from.includes(c.from),
    then: (c) => {
      const now = c.self.now!;
      const from = [...now.from, c.from];
      return from.length < quorumSize(c, 'write')
        ? [update({ now: { ...now, from } })]
        : done('write', now.value);
    },
  }),

  'W.4': forClients.onMessage('Answer', {
    cite,
    when: ({ self, message, from }) =>
      self.now?.phase === 'read' && message.seq === self.seq && !self.now.from.includes(from),
    then: (c) => {
      const now = c.self.now!;
      const { t, by, value } = c.message;
      const best = isLater(c.message, now.best) ? { t, by, value } : now.best;
      const from = [...now.from, c.from];
      const current = t > now.best.t ? [c.from] : t === now.best.t ? [...now.current, c.from] : now.current;
      if (from.length < quorumSize(c, 'read')) return [update({ now: { ...now, best, from, current } })];
      if (current.length === from.length) return done('read', best.value);
      return [
        update({ now: { ...now, phase: 'advance', best, from, current } }),
        ...toAll(c, { type: 'Advance', seq: c.self.seq, t: best.t }),
      ];
    },
  }),

  // Once a read quorum's clocks have reached the value's time, every later write gets a higher one.
  'W.4a': forClients.onMessage('Advanced', {
    cite: ADDED,
    when: ({ self: { now, seq }, message, from }) =>
      now?.phase === 'advance' && message.seq === seq && !now.current.includes(from),
    then: (c) => {
      const now = { ...c.self.now!, current: [...c.self.now!.current, c.from] };
      return now.current.length < quorumSize(c, 'read') ? [update({ now })] : done('read', now.best.value);
    },
  }),

  // A replica has missed the outcome of a write that this client has decided.
  'W.4i': forClients.onMessage('Inquire', {
    cite: ADDED,
    when: (c) => c.message.write !== nameOf(c) || c.self.now?.phase !== 'propose',
    then: ({ self, from, message: { write } }) => {
      const version = self.committed[write];
      return [
        send<TwoPhaseBody>(from, version ? { type: 'Commit', write, ...version } : { type: 'Abort', write }),
      ];
    },
  }),

  'W.5': forClients.onMessage(['OK', 'Done', 'Answer', 'Advanced'], {
    cite,
    then: () => [note('ignored')],
  }),

  // Aborting releases the locks, on which readers may be waiting.
  'W.6': forClients.onTimer('patience', {
    cite,
    when: (c) => c.self.now?.phase === 'propose' && c.isEnabled('QSW-ABORT'),
    then: (c) => [...toAll(c, { type: 'Abort', write: nameOf(c) }), ...done('gave up', c.self.now!.value)],
  }),

  'W.7': forClients.onTimer('patience', {
    cite,
    when: ({ self }) => self.now !== null,
    then: (c) => {
      const { phase, value, time, best } = c.self.now!;
      if (phase === 'advance') return toAll(c, { type: 'Advance', seq: c.self.seq, t: best.t });
      const write = nameOf(c);
      return toAll(
        c,
        phase === 'read'
          ? { type: 'Read', seq: c.self.seq }
          : phase === 'commit'
            ? { type: 'Commit', write, value, ...time }
            : { type: 'Propose', write, value },
      );
    },
  }),
};
