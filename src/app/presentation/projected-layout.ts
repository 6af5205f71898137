/** Whether the projector puts a stop's words above its picture or beside it. */
import type { Step } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import type { LiveStopView } from '../stop/live-stop-view.ts';
import type { PresentationState } from './presentation.ts';
import { projectedPicture } from './projected-picture.ts';

/** Every stop of the step shows a headline, so none needs room for prose or narration. */
export const isSpoken = ({ headlines }: Step, showsText: boolean): boolean =>
  !showsText && headlines?.every(({ length }) => length > 0) === true;

/** Whether a step's text has a table, a formula, code or an image. */
const hasTallText = ({ blocks }: Step): boolean =>
  blocks.some(
    (block) =>
      (block.kind === 'prose' || (block.kind === 'note' && block.note === 'key')) &&
      block.prose.some(
        (part) =>
          part.kind !== 'list' &&
          (part.kind !== 'paragraph' || part.text.some(({ kind }) => kind === 'image')),
      ),
  );

export function layoutOf(
  lessonPlayer: LessonPlayer,
  view: LiveStopView,
  { showsText, picture }: Pick<PresentationState, 'showsText' | 'picture'>,
): 'bands' | 'columns' {
  const { step } = view;
  const { scenery } = lessonPlayer.player.protocol.viewModel;
  // Two runs stack a panel below each network. The ticket office, the tree of states and the scope are upright.
  const hasTallNetwork =
    scenery === 'ticket-office' ||
    scenery === 'valency' ||
    step.show.includes('signal') ||
    (shownBeside(lessonPlayer, step) !== undefined && scenery !== 'camp');
  // Any other picture fits below a headline.
  const needsHeight = isSpoken(step, showsText)
    ? hasTallNetwork && projectedPicture(view, picture) === 'network'
    : hasTallNetwork || hasTallText(step);
  // A table of words and the runs of a figure need the width.
  const needsWidth = (view.table ?? view.figure?.form) !== undefined && isSpoken(step, showsText);
  return needsHeight && !needsWidth ? 'columns' : 'bands';
}
