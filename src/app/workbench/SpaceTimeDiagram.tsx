/** Connects the space-time diagram to a player. */
import { memo, type ReactElement, useCallback } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';
import { SpaceTimeView } from './lazy-parts.ts';
import type { SpaceTimeViewProps } from '../../views/figures/space-time/View.tsx';

/** Scrolls with the playhead, and throttles updates to its content. */
export const SpaceTimeDiagram = memo(function SpaceTimeDiagram({
  player,
  ...rest
}: Pick<SpaceTimeViewProps, 'range'> & { readonly player: Player }): ReactElement {
  const { runs, current, index, version } = usePlayer(player, TEXT_THROTTLE_MS);
  const seek = useCallback((t: number) => player.seek(t), [player]);
  return (
    <SpaceTimeView
      branch={runs[current]!.branch}
      head={{ index }}
      playhead={player.head}
      protocol={player.protocol}
      onSeek={seek}
      version={version}
      {...rest}
    />
  );
});
