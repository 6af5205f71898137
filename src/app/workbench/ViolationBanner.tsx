/** Shows the violated property, if any. */
import type { CSSProperties, ReactElement } from 'react';
import { shownViolations } from '../../engine/view-model.ts';
import type { Player } from '../../playback/player/player.ts';
import { usePlayer } from './hooks.ts';
import { PropertyStatus } from './PropertyStatus.tsx';

export function ViolationBanner({
  player,
  side,
  isScaled,
}: {
  readonly player: Player;
  readonly side: string | undefined;
  /** The page sets its scale. */
  readonly isScaled?: boolean;
}): ReactElement | null {
  const { moment } = usePlayer(player);
  if (shownViolations(player.protocol.viewModel, moment.broken).length === 0) return null;
  return (
    <div
      className={isScaled ? 'violation-banner scaled-flow' : 'violation-banner'}
      data-banner
      style={{ '--prefix': `"Violated${side ? ` (${side})` : ''}: "` } as CSSProperties}
    >
      <PropertyStatus player={player} compact={1} />
    </div>
  );
}
