import type { LessonStop } from '../../course/lesson/stops.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { actionInWords } from '../../views/narration/action.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { challengeOf } from '../../playback/player/challenge-runs.ts';
import { solutionInWords } from './task/task-words.ts';

/** For each stop, its invited moves or the solution of its challenge as sentences. In print, nobody can make them. */
export const narratedMoves = (lesson: Lesson, stops: readonly LessonStop[], run: Run): readonly string[] =>
  stops.map((stop) => {
    const challenge = challengeOf(lesson, stop, run);
    if (challenge) return solutionInWords(challenge.weak);
    return (stop.invitations ?? [])
      .flatMap(({ to, moves }) =>
        moves.map((_, i) => actionInWords(run.protocol, eventAt(run.branch, to - moves.length + 1 + i)!)),
      )
      .join(' ');
  });
