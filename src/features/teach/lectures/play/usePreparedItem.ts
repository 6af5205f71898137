/** Simulates the next item's lesson in a pause, so that moving there only has to draw it. */
import { useEffect } from 'react';
import type { LoadedItem } from '../content/load-items.ts';

/** Someone who is skipping through items does not pause this long. */
const PAUSE_MS = 250;

export function usePreparedItem(upcoming: LoadedItem | undefined, isMoving: boolean): void {
  useEffect(() => {
    if (!upcoming || isMoving) return;
    const timer = setTimeout(upcoming.target.playback, PAUSE_MS);
    return () => clearTimeout(timer);
  }, [upcoming, isMoving]);
}
