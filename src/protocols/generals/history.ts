/** The generals' history variable: faulty generals, network faults and message counts. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { History } from '../../engine/property.ts';
import { type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { type Discards, withDiscarded } from './discarded.ts';
import type { RoundState } from './state.ts';

export interface GeneralsHistory extends Discards {
  /** Generals that were ever traitors or crashed. The properties do not cover them. */
  readonly faulty: readonly NodeId[];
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

export const history: History<GeneralsHistory> = {
  start: ({ after }) => ({
    faulty: Object.keys(after.byzantine),
    unreliableSenders: [],
    sent: [],
    signed: [],
  }),

  next(was, event) {
    const { action } = event;
    switch (action.kind) {
      case 'turn':
        return action.way === '' ? was : { ...was, faulty: add(was.faulty, action.node) };
      case 'crash':
        return { ...was, faulty: add(was.faulty, action.node) };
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
