/** The id that a tab shares with its presenter view. */
import { isSession, newSession } from '../../playback/player/channels.ts';

/** The storage key of this tab's session id. `KEY.id` holds the session's last state. */
export const STORAGE_KEY = 'parley.hall';

/** This tab's session id, if any. */
export function currentSession(): string | undefined {
  try {
    const session = sessionStorage.getItem(STORAGE_KEY) ?? '';
    return isSession(session) ? session : undefined;
  } catch {
    return undefined;
  }
}

/** This tab's session id, created if necessary. */
export function ownSession(): string {
  const known = currentSession();
  if (known !== undefined) return known;
  const session = newSession();
  keepSession(session);
  return session;
}

/** Saves the id so that the tab rejoins after a reload. */
export function keepSession(session: string): void {
  try {
    sessionStorage.setItem(STORAGE_KEY, session);
  } catch {
    // Without storage, the user must reopen the other window after a reload.
  }
}
