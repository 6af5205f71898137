/** Below a stop's text: the part of the algorithm that just ran. */
import { type ReactElement, useId } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { excerptOf } from '../../views/panels/pseudocode/excerpt.ts';
import { PseudocodeView } from '../../views/panels/pseudocode/View.tsx';
import { useStopTrace } from './useStopTrace.ts';
import './stop-algorithm.css';

interface StopAlgorithmProps {
  readonly lessonPlayer: LessonPlayer;
  readonly onWholeAlgorithm: () => void;
  /** Shown if none of the pseudocode ran. */
  readonly fallback: ReactElement | false;
}

export function StopAlgorithm({
  lessonPlayer,
  onWholeAlgorithm,
  fallback,
}: StopAlgorithmProps): ReactElement | false {
  const trace = useStopTrace(lessonPlayer);
  const heading = useId();
  if (!trace) return fallback;
  return (
    <section className="stop-algorithm" aria-labelledby={heading} lang="en">
      <header>
        <h2 className="label" id={heading}>
          What {trace.node} runs{shownBeside(lessonPlayer) && ', on the left'}
        </h2>
        <button type="button" onClick={onWholeAlgorithm}>
          Whole algorithm
        </button>
      </header>
      <PseudocodeView procedures={excerptOf(trace)} />
    </section>
  );
}
