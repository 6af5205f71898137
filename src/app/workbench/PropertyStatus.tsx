/** Connects the property status to a player. */
import { memo, type ReactElement } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { PropertyBadges } from '../../views/panels/properties/View.tsx';
import { TEXT_THROTTLE_MS, usePlayer } from './hooks.ts';

/** Shows up to `compact` properties and summarizes the rest. */
export const PropertyStatus = memo(function PropertyStatus(props: {
  readonly player: Player;
  readonly compact: number;
}): ReactElement {
  const { moment } = usePlayer(props.player, TEXT_THROTTLE_MS);
  return <PropertyBadges protocol={props.player.protocol} moment={moment} compact={props.compact} />;
});
