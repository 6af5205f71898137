/** A thumbnail of a lesson's stop, which hides what the stop itself hides. */
import { memo, type ReactElement } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { Playback } from '../../course/lesson/playback/playback.ts';
import { Still, type StillProps } from '../workbench/Still.tsx';
import { stillViews } from './still-views.ts';

interface StopStillProps extends Pick<StillProps, 'width' | 'drawn'> {
  readonly lesson: Lesson;
  readonly protocol: Protocol;
  readonly playback: Pick<Playback, 'branch' | 'stops' | 'beside'>;
  /** The index of the stop. */
  readonly index: number;
}

export const StopStill = memo(function StopStill({
  lesson,
  protocol,
  playback,
  index,
  ...size
}: StopStillProps): ReactElement {
  const { branch, stops, beside } = playback;
  const runs = [{ protocol, branch }, ...(beside ? [beside] : [])];
  const view = stillViews({ lesson, stops, runs }, index, { isProjected: true })[0]!;
  return <Still key={view.step.id} view={view} {...size} />;
});
