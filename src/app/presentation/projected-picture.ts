/** The presenter's choice of the main picture, which both windows share. */
import type { Picture } from '../../course/lesson/picture.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { usualPictureOf } from '../workbench/figure-view.ts';
import { picturesOffered } from '../workbench/panel-choice.ts';
import type { PresentationState, PresentationStore } from './presentation.ts';
import { type LiveStopView, liveStopView } from '../stop/live-stop-view.ts';

/** A choice lasts for the step, or until the lesson asks for another picture. */
const scopeOf = ({ step, focus }: LiveStopView): string => `${focus} ${step.id}`.slice(0, 200);

export const projectedPicture = (view: LiveStopView, chosen: PresentationState['picture']): Picture =>
  chosen?.scope === scopeOf(view) ? chosen.id : (view.focus ?? usualPictureOf(view, true));

export function showNextPicture(lessonPlayer: LessonPlayer, presentation: PresentationStore): void {
  const view = liveStopView(lessonPlayer);
  const { player } = lessonPlayer;
  const ids = picturesOffered(player.protocol.viewModel, player.moment().world, view.focus).map(
    ({ id }) => id,
  );
  if (ids.length === 0) return;
  const at = ids.indexOf(projectedPicture(view, presentation.getState().picture));
  presentation.setState({ picture: { scope: scopeOf(view), id: ids[(at + 1) % ids.length]! } });
}
