/** Multicast within one view, in FIFO, causal or total order. */
import { note, send } from '../../engine/effect.ts';
import type { NodeId } from '../../engine/world.ts';
import {
  ADDED,
  BIRMAN,
  HORUS,
  onCommand,
  onMessage,
  type Plan,
  type Self,
  update,
  whenever,
  without,
} from './context.ts';
import { idOf, type MemberState, type Multicast, type OrderRequest } from './state.ts';

export const countOf = (said: readonly Multicast[], by: NodeId): number =>
  said.filter((one) => one.by === by).length;

export const isAmong = (list: readonly Multicast[], { view, by, after }: Multicast): boolean =>
  list.some((one) => one.view === view && one.by === by && one.after[by] === after[by]);

const isDeliverable = (said: readonly Multicast[], { after, by }: Multicast): boolean =>
  Object.entries(after).every(([id, count]) =>
    id === by ? countOf(said, id) === count : countOf(said, id) >= count,
  );

/** Delivers those of the candidates that belong to the current view and whose predecessors are delivered. */
export function deliver(self: MemberState, candidates: readonly Multicast[]): MemberState {
  let { said, log } = self;
  for (;;) {
    const next = candidates.find((one) => one.view === idOf(self.view) && isDeliverable(said, one));
    if (!next)
      return { ...self, said, log, holdBackQueue: self.holdBackQueue.filter((one) => !isAmong(said, one)) };
    said = [...said, next];
    log = [...log, { view: self.view, text: next.text }];
  }
}

const orderedFor = ({ said }: MemberState, id: NodeId): number =>
  said.filter(({ origin }) => origin === id).length;

/** The requests of this member that have not come back from the sequencer. */
export const unordered = (self: MemberState, origin: NodeId): readonly OrderRequest[] =>
  self.submitted
    .map((text, seq): OrderRequest => ({ type: 'Please', view: idOf(self.view), origin, seq, text }))
    .slice(orderedFor(self, origin));

/** The sender delivers its own multicast at once. */
function multicast({ self, id, options }: Self, text: string, origin?: NodeId): Plan {
  const { view, said } = self;
  const causes = options.order === 'causal' ? view.members : [];
  const after = Object.fromEntries([...causes, id].map((one) => [one, countOf(said, one)]));
  const message: Multicast = { view: idOf(view), by: id, text, after, ...(origin && { origin }) };
  return [
    update(deliver(self, [message])),
    ...without(view.members, [id]).map((to) => send(to, { type: 'Data', said: message } as const)),
    note('multicast', { because: text, ...(origin && { about: origin }) }),
  ];
}

function submit(c: Self, text: string): Plan {
  const { view, submitted } = c.self;
  const sequencer = view.members[0]!;
  if (c.options.order !== 'total' || sequencer === c.id) return multicast(c, text);
  return [
    update({ submitted: [...submitted, text] }),
    send(sequencer, { type: 'Please', view: idOf(view), origin: c.id, seq: submitted.length, text }),
    note('submitted', { because: text, about: sequencer }),
  ];
}

const nextRequest = (self: MemberState): OrderRequest | undefined =>
  self.requests.find(({ view, origin, seq }) => view === idOf(self.view) && seq === orderedFor(self, origin));

/** Whether the view with this id is the current one or a later one. */
export const isRelevant = ({ view, installed }: MemberState, id: string): boolean =>
  id === idOf(view) || Number.parseInt(id) > installed.n;

export const multicastRules = {
  'G.2': onCommand({
    cite: BIRMAN,
    when: ({ self }) => !self.closed,
    then: (c) => submit(c, c.command),
  }),

  'G.2n': onCommand({
    cite: HORUS,
    then: () => [note('refused')],
  }),

  // `Please` asks the sequencer to order a multicast.
  'G.2p': onMessage('Please', {
    cite: BIRMAN,
    then: ({ self, message }) => {
      const { view, origin, seq } = message;
      const isKnown =
        (view === idOf(self.view) && seq < orderedFor(self, origin)) ||
        self.requests.some((one) => one.view === view && one.origin === origin && one.seq === seq);
      if (!isRelevant(self, view)) return [note('ignored', { because: 'an outdated' })];
      return [
        isKnown
          ? note('ignored', { because: 'a duplicate' })
          : update({ requests: [...self.requests, message] }),
      ];
    },
  }),

  // The sequencer's own FIFO order becomes the total order.
  'G.2s': whenever({
    cite: BIRMAN,
    when: ({ self }) => !self.closed && nextRequest(self) !== undefined,
    then: (c) => {
      const request = nextRequest(c.self)!;
      return [
        ...multicast(c, request.text, request.origin),
        update({ requests: without(c.self.requests, [request]) }),
      ];
    },
  }),

  // The sequencer of the old view did not order these requests.
  'G.2r': whenever({
    cite: ADDED,
    when: ({ self }) => !self.closed && self.unsent.length > 0,
    then: (c) => [...submit(c, c.self.unsent[0]!), update({ unsent: c.self.unsent.slice(1) })],
  }),

  'G.3': onMessage('Data', {
    cite: BIRMAN,
    then: (c) => {
      const { self } = c;
      const { said } = c.message;
      if (!isRelevant(self, said.view))
        return c.isEnabled('RSW-VIEW') || self.view.n === 0
          ? [note('late')]
          : [
              update({ log: [...self.log, { view: self.view, text: said.text }] }),
              note('late', { because: 'heard' }),
            ];
      if (isAmong(self.said, said) || isAmong(self.holdBackQueue, said)) return [note('duplicate')];
      const holdBackQueue = [...self.holdBackQueue, said];
      // A member that delivered more than it reported in FlushOK would differ from the others.
      return [update(self.closed ? { holdBackQueue } : deliver({ ...self, holdBackQueue }, holdBackQueue))];
    },
  }),
};
