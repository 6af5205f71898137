/** State shared by workbench pages: the selection and the open dialog. */
import { useState } from 'react';
import type { Player } from '../../../playback/player/player.ts';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { useLines } from '../share/link/useLines.ts';
import type { CommonActions } from './shortcuts.ts';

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
  useLines(player, also);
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
