/** Keeps a window's last synchronized state in sessionStorage, so that it survives a reload. */
import * as v from 'valibot';
import { readAs, short, upTo } from '../../playback/player/validation.ts';
import type { SyncedState } from '../../playback/player/synced-state.ts';

const schema = v.object({ rev: upTo(Number.MAX_SAFE_INTEGER), by: short(64), state: v.unknown() });

/** The saved state, if it is valid. */
export function recallState<State>(
  key: string,
  read: (state: unknown) => State | undefined,
): SyncedState<State> | undefined {
  try {
    const synced = readAs(schema, JSON.parse(sessionStorage.getItem(key) ?? 'null'));
    const state = synced && read(synced.state);
    return synced && state !== undefined ? { ...synced, state } : undefined;
  } catch {
    return undefined;
  }
}

export function keepState(key: string, synced: SyncedState<unknown>): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(synced));
  } catch {
    // The other windows still have the state.
  }
}
