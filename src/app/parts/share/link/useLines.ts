/** Restores a link's other branches after the page has mounted. */
import { useEffect, useState } from 'react';
import type { Player } from '../../../../playback/player/player.ts';
import { adoptBranches } from './branches.ts';

const taken = new WeakSet<Player>();

/**
 * Adds the branches in `also`, or in the URL. The URL is read on the first render, before the page rewrites
 * it.
 */
export function useLines(player: Player, also?: string): void {
  const [text] = useState(() => also ?? /[?&]also=([^&]+)/.exec(window.location.hash)?.[1]);
  useEffect(() => {
    if (!text || taken.has(player)) return;
    taken.add(player);
    adoptBranches(player, text);
  }, [player, text]);
}
