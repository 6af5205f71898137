/** The presenter's preview of the next stop. */
import { type ReactElement, use } from 'react';
import { useStore } from 'zustand';
import { type LessonStop, isEnding } from '../../course/lesson/stops.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { stopView } from '../../playback/player/stop-view.ts';
import { ProseView } from '../stop/ProseView.tsx';
import { StopStill } from '../stop/StopStill.tsx';
import { SequenceContext } from './sequence.ts';

/** The width of the thumbnail, in CSS px. */
export const PREVIEW_WIDTH = 130;

function nextHeading(lessonPlayer: LessonPlayer, next: LessonStop): string {
  if (next.step !== lessonPlayer.currentStop().step)
    return `Next: ${lessonPlayer.lesson.steps[next.step]!.title}`;
  if (next.asks !== undefined && next.to === next.from) return 'Next: the question';
  return next.answers.length > 0 ? 'Next: the answer' : 'Next in this step';
}

export function NextStop({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement {
  const { lesson, protocol, playback } = lessonPlayer;
  const sequence = use(SequenceContext);
  const { stopIndex } = useStore(lessonPlayer.store);
  const next = isEnding(lesson, playback.stops, stopIndex) ? undefined : playback.stops[stopIndex + 1];
  const nextView = next && stopView(lesson, playback.stops, { index: stopIndex + 1 });
  return (
    <section className="presenter-next" aria-label="What comes next">
      {next ? (
        <h2>{nextHeading(lessonPlayer, next)}</h2>
      ) : (
        (sequence?.preview ?? <h2>This was the last step</h2>)
      )}
      {nextView && sequence?.hasFigure !== false && (
        <StopStill
          key={sequence?.key}
          {...{ lesson, protocol, playback }}
          index={stopIndex + 1}
          width={PREVIEW_WIDTH}
        />
      )}
      {nextView && (
        <div className="presenter-next-words" lang={lesson.lang}>
          <ProseView
            prose={
              nextView.headline
                ? [{ kind: 'paragraph', text: nextView.headline }]
                : nextView.text.flatMap(({ prose }) => prose)
            }
          />
        </div>
      )}
    </section>
  );
}
