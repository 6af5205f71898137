/** The narration below a stop's text. */
import type { ReactElement } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';
import { projectedSentence } from './projected-sentence.ts';
import { isOffScript } from '../../playback/player/position.ts';

/** At a stop, it covers all of the stop's events; elsewhere, the last one. */
function useSentence(player: Player, stop: { readonly from: number; readonly to: number }): string {
  const { runs, mode, current, index } = usePlayer(player, TEXT_THROTTLE_MS);
  const from = !isOffScript({ mode }) && index === stop.to ? stop.from : Math.max(0, index - 1);
  return projectedSentence(player.protocol, runs[current]!.branch, from, index);
}

/** Two visible runs that differ each get their own sentence. */
export function ProjectedNarration({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement {
  const stop = lessonPlayer.currentStop();
  const left = useSentence(lessonPlayer.player, stop);
  const beside = shownBeside(lessonPlayer);
  const right = useSentence(beside ?? lessonPlayer.player, beside ? stop.beside! : stop);
  return (
    <p className="presentation-sentence" data-testid="sentence">
      {left === right
        ? left
        : Object.entries({ Left: left, Right: right }).map(
            ([side, sentence]) =>
              sentence && (
                <span key={side}>
                  <b>{side}:</b> {sentence}
                </span>
              ),
          )}
    </p>
  );
}
