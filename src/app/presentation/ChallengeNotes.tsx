/** What a lecturer needs during a challenge: hints and a solution while the room works, and then the point and the rule. */
import type { ReactElement } from 'react';
import { ruleHeading } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { Sentences } from '../stop/task/Sentences.tsx';
import { solutionInWords, type TaskSentence, taskWords } from '../stop/task/task-words.ts';
import { useTaskState } from '../stop/task/useTaskState.ts';

export function ChallengeNotes({
  lessonPlayer: { player, lesson },
}: {
  readonly lessonPlayer: LessonPlayer;
}): ReactElement | undefined {
  const { taskState } = useTaskState(player);
  if (!taskState) return undefined;
  const { weak, rule } = taskState.challenge;
  const { hints, why } = weak.task;
  const notes: readonly (readonly TaskSentence[])[] = ['open', 'dead-end'].includes(
    taskWords(taskState, false).state,
  )
    ? [...hints.map((hint) => ['Hint:', hint]), [solutionInWords(weak), why]]
    : rule
      ? [
          [ruleHeading(rule), rule.text],
          ['With it:', rule.result],
          ['Without it:', why],
        ]
      : [[why]];
  return (
    <div className="presenter-say" data-now>
      {notes.map((sentences, i) => (
        <Sentences key={i} of={sentences} lang={lesson.lang} />
      ))}
    </div>
  );
}
