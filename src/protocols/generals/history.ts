/** The generals' history variable: faulty generals, network faults and message counts. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { History } from '../../engine/property.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { type Discards, withDiscarded } from './discarded.ts';
import type { RoundState } from './state.ts';
import { type FaultHistory, initialFaults, liarIn, withFailed, withFaultsOf } from '../../engine/faulty.ts';
import { changedNode } from '../kit/judging.ts';
import type { Signed, SignedState } from './signed-state.ts';

export interface GeneralsHistory extends Discards, FaultHistory {
  /** Generals with a lost, altered or late message, for which assumption A1 fails. */
  readonly unreliableSenders: readonly NodeId[];
  /** How many messages were sent in each round; the first number is round 1. */
  readonly sent: readonly number[];
  /** SM only: every statement signed by a rule, such as `ATTACK C L1`, where L1 signed last. */
  readonly signed: readonly string[];
}

const add = <T>(list: readonly T[], item: T): readonly T[] => (list.includes(item) ? list : [...list, item]);

const messagesFrom = (world: World, id: NodeId): number =>
  nodeOf(world, id).sent.reduce((sum, count) => sum + count, 0);

/** Adds the messages that a node sent in this step. */
function withSent({ sent }: GeneralsHistory, { before, after }: RunEvent, id: NodeId): readonly number[] {
  const count = messagesFrom(after, id) - messagesFrom(before, id);
  if (count === 0) return sent;
  const round = Math.max(1, (nodeOf(after, id).state as RoundState).round);
  return Array.from(
    { length: Math.max(sent.length, round) },
    (_, i) => (sent[i] ?? 0) + (i === round - 1 ? count : 0),
  );
}

/** Records the sender of a message that was interfered with. */
function withUnreliableSender(was: GeneralsHistory, { message }: RunEvent): GeneralsHistory {
  return message ? { ...was, unreliableSenders: add(was.unreliableSenders, message.from) } : was;
}

/** Records the notes of the rules that fired. */
function noted(was: GeneralsHistory, { fired }: RunEvent): GeneralsHistory {
  let { unreliableSenders, signed } = was;
  for (const { node, notes } of fired) {
    // A faulty receiver's clock may be wrong, so its complaint says nothing about the network.
    const isCredible = !was.faulty.includes(node);
    for (const { what, about, because } of notes) {
      if (isCredible && what === 'refused' && because === 'late' && about !== undefined)
        unreliableSenders = add(unreliableSenders, about);
      if (what === 'signed' && because !== undefined) signed = add(signed, because);
    }
  }
  return unreliableSenders === was.unreliableSenders && signed === was.signed
    ? was
    : { ...was, unreliableSenders, signed };
}

/** The traitors that can no longer be made loyal after this step, although they have not lied themselves. */
function implicatedBy(event: RunEvent, { blameless }: GeneralsHistory): readonly NodeId[] {
  if (blameless.length === 0) return blameless;
  const change = changedNode(event);
  const hasDecided = ({ state }: Node): boolean => Boolean((state as Partial<SignedState>).decision);
  // A decision is judged when it is made, among the generals that are loyal then.
  if (change && hasDecided(change.is) && !hasDecided(change.was)) return blameless;
  const liar = liarIn(event, event.after);
  if (liar === undefined) return [];
  // Traitors share their keys, so a lie may bear another one's signature.
  return event.after.inFlight
    .flatMap(({ from, body }) => (from === liar ? ((body as Partial<Signed>).chain ?? []) : []))
    .flatMap(({ by }) => (blameless.includes(by) ? by : []));
}

export const history: History<GeneralsHistory> = {
  start: ({ after }) => ({
    ...initialFaults(after),
    unreliableSenders: [],
    sent: [],
    signed: [],
  }),

  next(past, event) {
    const { action } = event;
    const was = withFailed(withFaultsOf(past, event), implicatedBy(event, past));
    switch (action.kind) {
      case 'drop':
      case 'lose':
      case 'tamper':
        return withUnreliableSender(was, event);
      case 'fire': {
        const sent = withSent(was, event, action.node);
        return noted(sent === was.sent ? was : { ...was, sent }, event);
      }
      case 'forge':
        return { ...was, sent: withSent(was, event, action.node) };
      case 'deliver':
        return noted(was, event);
      default:
        return was;
    }
  },

  forViews: withDiscarded,
};
