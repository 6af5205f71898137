/** Below the projected picture: the few lines of the algorithm that just ran. */
import type { ReactElement } from 'react';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { excerptOf } from '../../views/pseudocode/excerpt.ts';
import { useStopTrace } from '../stop/useStopTrace.ts';

const MAX_LINES = 3;

interface ProjectedCodeProps {
  readonly lessonPlayer: LessonPlayer;
  /** Shown if none of the pseudocode ran. */
  readonly instead: ReactElement;
}

export function ProjectedCode({ lessonPlayer, instead }: ProjectedCodeProps): ReactElement {
  const trace = useStopTrace(lessonPlayer, { isProjected: true });
  const lines =
    trace &&
    excerptOf(trace)
      .at(-1)!
      .lines.filter(({ state }) => state === 'ran');
  if (!lines?.length) return instead;
  // Lines with values say the most.
  const kept = lines
    .toSorted((a, b) => Number(b.values !== '') - Number(a.values !== ''))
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
