/** What a lecturer needs while the room works on a challenge: its hints, a solution and the point. */
import type { ReactElement } from 'react';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { Sentences } from '../stop/task/Sentences.tsx';
import { solutionInWords } from '../stop/task/task-words.ts';
import { useTaskState } from '../stop/task/useTaskState.ts';

export function ChallengeNotes({
  lessonPlayer: { player, lesson },
}: {
  readonly lessonPlayer: LessonPlayer;
}): ReactElement | undefined {
  const open = useTaskState(player).taskState?.challenge.weak;
  return (
    open && (
      <div className="presenter-say" data-now>
        {[...open.task.hints.map((hint) => ['Hint:', hint]), [solutionInWords(open), open.task.why]].map(
          (sentences, i) => (
            <Sentences key={i} of={sentences} lang={lesson.lang} />
          ),
        )}
      </div>
    )
  );
}
