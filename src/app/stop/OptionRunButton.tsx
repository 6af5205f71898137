/** Plays the what-if run in which an option is true, and states the outcome. */
import { type ReactElement, useState } from 'react';
import type { Option } from '../../course/lesson/lesson.ts';
import { branchActionsOf, optionRun } from '../../course/lesson/playback/option-run.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Feedback } from './Feedback.tsx';
import { userActionsOf } from '../../simulator/timeline/user-actions.ts';

interface OptionRunProps {
  readonly lessonPlayer: LessonPlayer;
  /** The index of the question in the current step. */
  readonly block: number;
  readonly option: Option;
}

/** Renders nothing if the lesson has no such run. */
export function OptionRunButton({ lessonPlayer, block, option }: OptionRunProps): ReactElement | null {
  const [isPlayed, setPlayed] = useState(false);
  const { player, playback } = lessonPlayer;
  if (branchActionsOf(option) === undefined || lessonPlayer.beside) return null;
  const play = (): void => {
    const { protocol } = lessonPlayer.script.own;
    const run = optionRun(protocol, playback, { step: lessonPlayer.currentStop().step, block }, option);
    if (!run) return;
    const fork = run.branch.forked!.index;
    player.dispatch({
      kind: 'show-option',
      track: { fork, actions: userActionsOf(run.branch, fork), index: fork },
    });
    setPlayed(true);
  };
  return (
    <p className="option-run" lang="en">
      <Button size="small" onClick={play}>
        {option.right ? 'Show this run' : 'Could it come true?'}
      </Button>{' '}
      <span aria-live="polite">
        {isPlayed && option.possible && (
          <Feedback label="Yes" text={option.possible.condition} lang={lessonPlayer.lesson.lang} />
        )}
      </span>
    </p>
  );
}
