/** The line below a lesson's picture that tells a newcomer how to cause faults. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import type { Player } from '../../../playback/player/player.ts';
import { isOffScript } from '../../../playback/player/position.ts';
import { dragHint, pressNode } from './fault-hints.ts';

interface LessonHintProps {
  readonly player: Player;
  /** The run has no script to leave. */
  readonly isUnscripted: boolean;
  /** There is a node to click, and a fault there could teach something. Otherwise the line is empty, so that the picture keeps its size. */
  readonly invitesFaults: boolean;
}

export function LessonHint({ player, isUnscripted, invitesFaults }: LessonHintProps): ReactElement | null {
  const isFree = useStore(player.store, isOffScript) || isUnscripted;
  if (!invitesFaults) return null;
  return (
    <span>
      {`${pressNode(player)} to ${isFree ? 'crash it' : 'see what a crash would do'}.`}
      {isFree && <span className="figure-drag-hint"> {dragHint(player)}</span>}
    </span>
  );
}
