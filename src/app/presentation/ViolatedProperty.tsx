/** Below a stop's text, what the property in the violation banner requires. */
import type { ReactElement } from 'react';
import { shownViolations } from '../../engine/view-model.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import {
  type PropertyItem,
  propertyItemsOf,
  visibleProperties,
} from '../../views/panels/properties/display.ts';

/**
 * The property that a banner names, if this stop violates it. After a question, earlier violations count too. One that
 * the step does not mention is beside its point.
 */
export function propertyToExplain(
  lessonPlayer: LessonPlayer,
  stepText: string | undefined,
): PropertyItem | undefined {
  const stop = lessonPlayer.currentStop();
  return [lessonPlayer.player, shownBeside(lessonPlayer)].flatMap((player, side) => {
    if (!player || shownViolations(player.protocol.viewModel, player.moment().broken).length === 0) return [];
    const from = (side === 1 && stop.beside ? stop.beside : stop).from;
    const known = stop.answers.length > 0 ? [] : player.run().branch.moments[from]?.broken;
    return visibleProperties(propertyItemsOf(player.protocol, player.moment()), 1, stepText).filter(
      ({ id, name }) =>
        stepText?.toLowerCase().includes(name.toLowerCase()) &&
        !known?.some(({ property }) => property === id),
    );
  })[0];
}

export const ViolatedProperty = ({ of: { name, says } }: { readonly of: PropertyItem }): ReactElement => (
  <p className="presentation-sentence presentation-property">
    <span>
      <b>{name}:</b> {says}
    </span>
  </p>
);
