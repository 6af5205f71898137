/** Pauses a run after an uncaught exception, and says so. A step that throws adds no moment, so the run's last one is good. */
import { type ReactElement, useLayoutEffect, useState } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { lazyPart } from '../../views/ui/lazy.tsx';

const FailureDialog = lazyPart(async () => (await import('./FailureDialog.tsx')).FailureDialog);

/** Where a page has several runs, all of them pause and the first tells the user. */
const told = new WeakSet<ErrorEvent>();

export interface RunFailureProps {
  readonly player: Player;
}

export function RunFailure({ player }: RunFailureProps): ReactElement | null {
  const [failure, setFailure] = useState<{ readonly error: unknown }>();
  useLayoutEffect(() => {
    // Frames, timers and event handlers all end here, whichever player started them.
    const listener = (event: ErrorEvent): void => {
      // The browser's own warnings and the errors of workers carry no exception.
      if (!event.error) return;
      if (!told.has(event)) setFailure({ error: event.error });
      told.add(event);
      // `pause` would first catch up, and so repeat the step that threw.
      player.seekIndex(player.moment().index);
    };
    addEventListener('error', listener);
    return () => removeEventListener('error', listener);
  }, [player]);
  return failure ? <FailureDialog {...{ player, ...failure }} onClose={() => setFailure(undefined)} /> : null;
}
