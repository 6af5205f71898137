/** Minimal PBFT with view changes, for a single sequence number. */
import { set, start, sendSigned } from '../../../src/engine/effect.ts';
import { type Context, type Kind, rulesFor } from '../../../src/engine/rule.ts';
import type { NodeId } from '../../../src/engine/world.ts';
import { propertyOf } from '../../../src/protocols/kit/judging.ts';
import { buildProtocol } from '../../../src/protocols/kit/protocol.ts';

/** A statement about a request (`order`) in a view. */
interface Of<T extends string> {
  readonly type: T;
  readonly view: number;
  readonly order: string;
}
type Payload =
  | Of<'PrePrepare'>
  | Of<'Prepare'>
  | Of<'Commit'>
  /** Moves to this view and reports the last prepared request. */
  | (Of<'ViewChange'> & { readonly prepared: number });

interface Replica {
  readonly view: number;
  /** The request accepted in this view; empty if none. */
  readonly accepted: string;
  /** The view in which `order` was prepared, or -1. */
  readonly prepared: number;
  readonly order: string;
  readonly done: string;
}
type Self = Context<Replica, Payload>;

const cite = 'Castro and Liskov 1999, §4';
const { onBoot, onTimer, whenEnough } = rulesFor<Replica, Payload>();

const all = (c: Self): readonly NodeId[] => c.idsOf('replica');
const primary = (c: Self, view = c.self.view): NodeId => all(c)[view % c.size]!;
const isLastView = ({ self, options }: Self, view = self.view): boolean => view + 1 >= Number(options.views);
/** 2f + 1 of 3f + 1: any two such sets have an honest replica in common. */
const quorum = (c: Self): number => 2 * Math.floor((c.size - 1) / 3) + (c.isEnabled('QUORUM') ? 1 : 0);

const replica: Kind<Replica, Payload> = {
  letter: 'R',
  initial: () => ({ view: 0, accepted: '', prepared: -1, order: '', done: '' }),
  durable: () => ['view', 'accepted', 'prepared', 'order', 'done'],
  timers: () => ({ timeout: 100 }),
  rules: {
    'R.0': onBoot({
      cite,
      says: 'The first primary sends PRE-PREPARE, and replicas start their timers.',
      then: (c) => [
        ...(c.id === primary(c)
          ? [sendSigned(all(c), { type: 'PrePrepare', view: 0, order: 'a' } as const)]
          : []),
        ...(isLastView(c) ? [] : [start('timeout')]),
      ],
    }),
    'R.1': whenEnough('PrePrepare', {
      cite,
      says: 'Accept the primary’s first PRE-PREPARE in this view, and broadcast PREPARE.',
      when: (c) => c.message.view === c.self.view && c.from === primary(c) && c.self.accepted === '',
      then: (c) => [
        set({ accepted: c.message.order }),
        sendSigned(all(c), { type: 'Prepare', view: c.self.view, order: c.message.order }),
      ],
    }),
    'R.2': whenEnough('Prepare', {
      cite,
      says: 'After 2f + 1 matching PREPAREs, broadcast COMMIT.',
      needed: quorum,
      when: ({ self, message }) =>
        message.view === self.view && message.order === self.accepted && self.prepared < self.view,
      then: (c) => {
        const { view, order } = c.message;
        return [
          set({ prepared: view, order }),
          ...(c.isEnabled('COMMIT')
            ? [sendSigned(all(c), { type: 'Commit', view, order } as const)]
            : [set({ done: order })]),
        ];
      },
    }),
    'R.3': whenEnough('Commit', {
      cite,
      says: 'After 2f + 1 matching COMMITs, execute the request.',
      needed: quorum,
      when: ({ self }) => self.done === '',
      then: ({ message }) => [set({ done: message.order })],
    }),
    'R.4': onTimer('timeout', {
      cite,
      says: 'On timeout, send VIEW-CHANGE with the last prepared request.',
      when: (c) => !isLastView(c),
      then: (c) => {
        const view = c.self.view + 1;
        const { prepared, order } = c.self;
        return [
          set({ view, accepted: '' }),
          sendSigned([primary(c, view)], { type: 'ViewChange', view, prepared, order }),
          ...(isLastView(c, view) ? [] : [start('timeout')]),
        ];
      },
    }),
    'R.5': whenEnough('ViewChange', {
      cite,
      says: 'After 2f + 1 VIEW-CHANGEs, propose the latest prepared request, or a new one.',
      needed: quorum,
      same: ({ view }) => view,
      when: (c) => c.message.view === c.self.view && c.self.accepted === '',
      then: (c) => {
        const { view } = c.self;
        const last = c.proof
          .map(({ body }) => body)
          .reduce((one, other) => (other.prepared > one.prepared ? other : one));
        const order = last.prepared >= 0 && c.isEnabled('KEEP') ? last.order : 'abc'[view]!;
        return [
          set({ accepted: order }),
          sendSigned(all(c), { type: 'PrePrepare', view, order }),
          sendSigned(all(c), { type: 'Prepare', view, order }),
        ];
      },
    }),
  },
};

export const pbftModel = buildProtocol({
  id: 'pbft-model',
  title: 'PBFT for one sequence number',
  cite,
  kinds: { replica },
  options: { views: { label: 'Views', says: 'The maximum number of views.', value: 2, min: 1, max: 4 } },
  properties: {
    AGREE: propertyOf(
      'AGREE',
      { name: 'Agreement', cite, says: 'Replicas execute the same request.' },
      ({ after }) => {
        const done = new Set(after.nodes.map((node) => (node.state as Replica).done).filter(Boolean));
        return done.size > 1 ? { says: `${[...done].join(' and ')} were executed`, nodes: [] } : undefined;
      },
    ),
  },
  switches: {
    QUORUM: { says: 'Quorums have only 2f replicas.', rules: ['R.2', 'R.3', 'R.5'], breaks: ['AGREE'] },
    COMMIT: { says: 'Replicas skip the commit phase.', rules: ['R.2'], breaks: ['AGREE'] },
    KEEP: { says: 'A new primary ignores prepared requests.', rules: ['R.5'], breaks: ['AGREE'] },
  },
  scenarios: [{ id: 'four', title: 'Four replicas', says: 'One may fail.', nodes: { replica: 4 } }],
});
