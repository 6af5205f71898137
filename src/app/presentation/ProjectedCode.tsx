/** Below the projected picture: the few lines of the algorithm that just ran. */
import type { ReactElement } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { excerptOf } from '../../views/panels/pseudocode/excerpt.ts';
import type { TracedLine } from '../../views/panels/pseudocode/trace.ts';
import { useStopTrace } from '../stop/useStopTrace.ts';

const MAX_LINES = 3;

/** A line that is switched off says the most, then a condition, then one with values. */
const interestOf = ({ disabled, condition, values }: TracedLine): number =>
  disabled !== '' ? 3 : values === '' ? 0 : condition ? 2 : 1;

interface ProjectedCodeProps {
  readonly lessonPlayer: LessonPlayer;
  /** Shown if none of the pseudocode ran. */
  readonly fallback: ReactElement;
}

export function ProjectedCode({ lessonPlayer, fallback }: ProjectedCodeProps): ReactElement {
  const trace = useStopTrace(lessonPlayer, { isProjected: true });
  const lines = (trace ? excerptOf(trace) : []).flatMap((procedure) =>
    procedure.lines.filter(({ state, disabled }) => state === 'ran' || disabled !== ''),
  );
  if (lines.length === 0) return fallback;
  const kept = lines
    .toReversed()
    .toSorted((a, b) => interestOf(b) - interestOf(a))
    .slice(0, MAX_LINES);
  return (
    <div className="presentation-code">
      <b>{trace!.node} runs</b>
      <ul>
        {lines
          .filter((line) => kept.includes(line))
          .map(({ text, depth, values, disabled }) => (
            <li key={text} style={{ paddingInlineStart: `${2 * depth}ch` }}>
              <code>{disabled === '' ? text : <s>{text}</s>}</code> <b>{values}</b>
            </li>
          ))}
      </ul>
    </div>
  );
}
