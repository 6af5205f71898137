/** What the states and events of both registers mean. */
import type { Declarations } from '../../engine/declarations.ts';
import type { KeyEventFinder } from '../../engine/facts.ts';
import { changedNode } from '../kit/judging.ts';
import type { QueueingClient } from './client-queue.ts';
import { endsOperation } from './history.ts';
import type { Versioned } from './state.ts';

export const replicaFacts: Declarations<{ readonly held: Versioned }> = { vote: ({ held }) => held.value };

/** An operation completes or aborts. */
export const keyEvent: KeyEventFinder = (event) => {
  const { is } = changedNode(event) ?? {};
  return is && event.fired.some(endsOperation)
    ? { kind: 'completed', subject: is.id, value: (is.state as QueueingClient).last }
    : undefined;
};
