/** Plays the what-if run in which an option is true, and states the outcome. */
import { type ReactElement, useState } from 'react';
import { latest } from '../../../simulator/drivers/run.ts';
import type { Option } from '../../../course/lesson/lesson.ts';
import { branchActionsOf, optionRun } from '../../../course/lesson/playback/option-run.ts';
import { uniformSchedule } from '../../../playback/player/uniform-schedule.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Feedback } from './Feedback.tsx';

/** A run with more events than this plays as a montage. */
const MAX_EVENTS = 9;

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
    lessonPlayer.showRun(undefined);
    const { runs } = player.store.getState();
    const run = optionRun(
      player.protocol,
      playback,
      { step: lessonPlayer.currentStop().step, block },
      option,
      runs.length,
    );
    if (!run) return;
    lessonPlayer.store.setState({ isOptionRun: true });
    player.adopt(run, run.branch.forked!.index);
    player.playOut(uniformSchedule(run.branch, player.head.t, latest(run).index, MAX_EVENTS));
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
