/** A thumbnail of a lesson's stop, which hides what the stop itself hides. */
import { memo, type ReactElement } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import type { Lesson } from '../../lesson/lesson.ts';
import type { Playback } from '../../lesson/playback/playback.ts';
import { hideMarks } from '../../player/hide-marks.ts';
import { stopView } from '../../player/stop-view.ts';
import { MarksContext, NO_MARKS } from '../../views/marks.ts';
import { Still } from '../workbench/Still.tsx';
import { spansOf } from './stop-marks.ts';

interface StopStillProps {
  readonly lesson: Pick<Lesson, 'steps' | 'beside'>;
  readonly protocol: Protocol;
  readonly playback: Pick<Playback, 'branch' | 'stops'>;
  /** The index of the stop. */
  readonly index: number;
  /** In CSS px. */
  readonly width: number;
}

export const StopStill = memo(function StopStill({
  lesson,
  protocol,
  playback,
  index,
  width,
}: StopStillProps): ReactElement {
  const { branch, stops } = playback;
  const stop = stops[index]!;
  const { step, focus = 'network', hidden } = stopView(lesson, stops, { index }, { isProjected: true });
  const marks = { ...NO_MARKS, ...spansOf(stop, stops), hidesHints: hidden.hints };
  return (
    <MarksContext value={marks}>
      <Still
        key={step.id}
        run={{ protocol: hideMarks(protocol, step.hidden), branch }}
        index={stop.to}
        step={{ ...step, focus }}
        width={width}
      />
    </MarksContext>
  );
});
