/** State shared by workbench pages: the selection and the open dialog. */
import { useEffect, useState } from 'react';
import type { Player } from '../../playback/player/player.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import type { CommonActions } from './shortcuts.ts';
import { adoptBranches } from '../share/branches.ts';

const taken = new WeakSet<Player>();

/** Restores the other branches in `also`, or in the URL, which is read before the page rewrites it. */
function useOtherBranches(player: Player, also?: string): void {
  const [text] = useState(() => also ?? /[?&]also=([^&]+)/.exec(window.location.hash)?.[1]);
  useEffect(() => {
    if (!text || taken.has(player)) return;
    taken.add(player);
    adoptBranches(player, text);
  }, [player, text]);
}

/** Which dialog is open. */
export type OpenDialog =
  | 'help'
  | 'partition'
  | 'overview'
  | 'algorithm'
  | 'rules'
  | 'properties'
  | 'share'
  | undefined;

/** The page's state, and the actions for its shortcuts. */
export type PageState = ReturnType<typeof usePage>;

/** `also` holds further branches from the page's link. */
export function usePage(player: Player, also?: string) {
  useOtherBranches(player, also);
  const [selection, onSelect] = useState<Selection>();
  const [dialog, setDialog] = useState<OpenDialog>();
  const handlers: CommonActions = {
    player,
    selection,
    onSelect,
    onHelp: () => setDialog('help'),
    onPartition: () => setDialog('partition'),
    onShare: () => {
      // The URL to share is updated only while paused.
      player.stop();
      setDialog('share');
    },
  };
  return { selection, onSelect, dialog, setDialog, handlers };
}
