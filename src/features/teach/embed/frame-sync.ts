/**
 * Synchronizes frames with the same session, such as the copies in a deck's speaker view, and restores a
 * frame that was unloaded with its slide.
 */
import { syncWindows, type WindowSync } from '../../../playback/player/window-sync.ts';
import { overBroadcast, newSession } from '../../../playback/player/channels.ts';
import { keepState, recallState } from '../../../app/shell/session-storage.ts';
import type { EmbeddedView, EmbeddedState } from './embedded-view.ts';

/** Joins the session and restores this tab's saved state. */
export function syncFrames(embedded: EmbeddedView, session: string): Pick<WindowSync, 'changed' | 'close'> {
  const key = `parley.embed.${session}.${embedded.place}`;
  const last = recallState(key, embedded.read);
  if (last) embedded.put(last.state);
  else {
    const older = recallState(key, (state) => state);
    if (older)
      void embedded.migrate(older.state).then(
        (state) => state && embedded.put(state),
        () => undefined,
      );
  }
  const inStep = syncWindows<EmbeddedState>({
    session: key,
    me: newSession().slice(0, 8),
    transports: [overBroadcast],
    read: embedded.state,
    put: embedded.put,
    check: embedded.read,
    changeKey: embedded.changeKey,
    onPointer: () => undefined,
    onOtherWindow: () => undefined,
    last,
    keep: (lastProgress) => keepState(key, lastProgress),
  });
  inStep.hello();
  return inStep;
}
