/** Lets any page open the Share dialog. The site provides it, because it holds every kind of export. */
import { type ComponentType, createContext } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';

/** What a page shows. */
export interface ShownRuns {
  readonly player: Player;
  /** The second run, if any. */
  readonly beside?: Player | undefined;
  /** The titles of the two figures. */
  readonly titles?: readonly [left: string, right: string] | undefined;
  /** The open lesson, if any. */
  readonly lesson?: LessonPlayer | undefined;
  /** Outside a lesson, the last moment of the script. */
  readonly start?: number;
}

export interface ShareDialogProps extends ShownRuns {
  readonly onClose: () => void;
}

export const ShareContext = createContext<{ readonly Dialog: ComponentType<ShareDialogProps> }>({
  Dialog: () => null,
});
