/** A what-if or an answer on the projector: one outcome in full size. The reasons are in the presenter view. */
import { type ReactElement, useLayoutEffect } from 'react';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import { briefLinesOf, linesOf } from './projected-lines.ts';
import type { CurrentExplanation } from './useExplanation.ts';
import { useWhatIf } from './useWhatIf.ts';
import { projectedExplanation } from '../workbench/shown-explanation.ts';
import './explanation.css';

interface LinesProps {
  readonly lessonPlayer: LessonPlayer;
  /** Adds the first reason, as the full text does for a stop. */
  readonly showsText: boolean;
  readonly sides: readonly (CurrentExplanation | undefined)[];
}

function Lines({ sides, showsText }: Omit<LinesProps, 'lessonPlayer'>): ReactElement {
  const lines = linesOf(sides);
  // The headline of an answer only repeats the question.
  const hasReason = showsText || sides.some((one) => one?.isAnswer);
  const text = lines
    .map(({ side, headline, rest }) => [side && `${side}:`, headline, rest].filter(Boolean).join(' '))
    .join('\n');
  useLayoutEffect(() => {
    projectedExplanation.setState(text);
    return () => projectedExplanation.setState('');
  }, [text]);
  return (
    <div className={sides.length > 1 ? 'what-if explanation-compact' : 'what-if'} lang="en">
      {(hasReason ? lines : briefLinesOf(sides)).map(({ side, headline, rest, isViolation }, i) => (
        <p
          key={i}
          className={`${headline ? 'explanation-headline' : ''}${hasReason || lines.length > 1 ? '' : ' presentation-headline'}`}
        >
          {side && `${side}: `}
          {headline && <b className={isViolation ? 'bad' : undefined}>{headline}</b>} {rest}
        </p>
      ))}
    </div>
  );
}

function BothRuns({
  lessonPlayer,
  sides,
  beside,
  showsText,
}: LinesProps & { readonly beside: Player }): ReactElement {
  return <Lines sides={[...sides, useWhatIf(lessonPlayer, beside).current]} showsText={showsText} />;
}

export function ProjectedWhatIf({ lessonPlayer, showsText }: Omit<LinesProps, 'sides'>): ReactElement {
  const beside = shownBeside(lessonPlayer);
  const lines = { sides: [useWhatIf(lessonPlayer, lessonPlayer.player).current], showsText };
  return beside ? <BothRuns {...lines} {...{ lessonPlayer, beside }} /> : <Lines {...lines} />;
}
