/** A what-if or an answer on the projector: its headline and first reason. It also guides Next through the what-if. */
import { type ReactElement, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import type { Player } from '../../../playback/player/player.ts';
import { shownBeside } from '../../../playback/player/shown-beside.ts';
import { linesOf } from './projected-lines.ts';
import type { CurrentExplanation } from './useExplanation.ts';
import { usePlayToOutcome, useWhatIf } from './useWhatIf.ts';
import { nextOffer, proceed } from './what-if-course.ts';
import './explanation.css';

interface LinesProps {
  readonly lessonPlayer: LessonPlayer;
  readonly sides: readonly (CurrentExplanation | undefined)[];
}

function Lines({ lessonPlayer, sides }: LinesProps): ReactElement {
  const lines = linesOf(sides);
  const playing = useStore(lessonPlayer.player.store, (state) => state.playing);
  const isAtOutcome = !playing && sides.every((one) => !one || one.isDrawn || !one.isAhead);
  const offer = isAtOutcome ? nextOffer(lessonPlayer) : undefined;
  const text = lines
    .map(({ side, headline, rest }) => [side && `${side}:`, headline, rest].filter(Boolean).join(' '))
    .join('\n');
  useLayoutEffect(() => {
    const { store } = lessonPlayer;
    store.setState({
      guide: { sentences: text.split('\n'), offer, isAtOutcome, proceed: () => proceed(lessonPlayer) },
    });
    return () => store.setState({ guide: undefined });
  }, [lessonPlayer, text, offer, isAtOutcome]);
  return (
    <div className={sides.length > 1 ? 'what-if explanation-compact' : 'what-if'} lang="en">
      {lines.map(({ side, headline, rest, isViolation }, i) => (
        <p key={i} className={headline && 'explanation-headline'}>
          {side && `${side}: `}
          {headline && <b className={isViolation ? 'bad' : undefined}>{headline}</b>} {rest}
        </p>
      ))}
    </div>
  );
}

function BothRuns({ lessonPlayer, sides, beside }: LinesProps & { readonly beside: Player }): ReactElement {
  return <Lines lessonPlayer={lessonPlayer} sides={[...sides, useWhatIf(lessonPlayer, beside).current]} />;
}

export function ProjectedWhatIf({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement {
  const beside = shownBeside(lessonPlayer);
  usePlayToOutcome(lessonPlayer);
  const sides = [useWhatIf(lessonPlayer, lessonPlayer.player).current];
  return beside ? <BothRuns {...{ lessonPlayer, sides, beside }} /> : <Lines {...{ lessonPlayer, sides }} />;
}
