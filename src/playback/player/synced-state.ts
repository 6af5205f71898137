/**
 * The messages that synchronize windows. They carry whole states and the newest of each part wins, so loss,
 * duplication and delay are harmless.
 */

import * as v from 'valibot';
import { between, readAs, short, upTo } from './validation.ts';

const revision = upTo(Number.MAX_SAFE_INTEGER);

export const syncedStateSchema = v.object({
  /** Grows by one with every change. */
  rev: revision,
  /** The window that changed it. Breaks ties between equal revisions. A state that only its own window keeps has no author. */
  by: short(64),
  state: v.unknown(),
  /** The revision at which each part of the state last changed. Without it, all changed at `rev`. */
  parts: v.optional(v.record(short(64), revision)),
});

/** A versioned state. */
export interface SyncedState<State> extends Readonly<v.InferOutput<typeof syncedStateSchema>> {
  readonly state: State;
}

/** Compares by revision, then by window. Any state is newer than none. */
export function isNewer(
  one: Pick<SyncedState<unknown>, 'rev' | 'by'>,
  other: Pick<SyncedState<unknown>, 'rev' | 'by'> | undefined,
): boolean {
  if (!other) return true;
  return one.rev > other.rev || (one.rev === other.rev && one.by > other.by);
}

const by = v.pipe(short(64), v.nonEmpty());
const part = between(-1, 2);
const messageSchema = v.variant('kind', [
  /** Asks the other windows to send their state. */
  v.object({ kind: v.literal('hello'), by }),
  v.object({ kind: v.literal('state'), ...syncedStateSchema.entries, by }),
  /** The pointer position as fractions of the screen; undefined if hidden. Best effort. */
  v.object({ kind: v.literal('pointer'), by, at: v.optional(v.pipe(v.tuple([part, part]), v.readonly())) }),
]);

export type SyncMessage<State> =
  | Exclude<v.InferOutput<typeof messageSchema>, { kind: 'state' }>
  | ({ readonly kind: 'state' } & SyncedState<State>);

/** Validates an untrusted message; undefined if it is invalid. */
export function readSyncMessage<State>(
  data: unknown,
  readState: (state: unknown) => State | undefined,
): SyncMessage<State> | undefined {
  const message = readAs(messageSchema, data);
  if (message?.kind !== 'state') return message;
  const state = readState(message.state);
  return state === undefined ? undefined : { ...message, state };
}
