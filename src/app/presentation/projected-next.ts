/** What Next and the button beside it do in a challenge before a class. */
import { useStore } from 'zustand';
import type { Intent } from '../../playback/player/intent.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { nextInTask, type TaskState } from '../../playback/player/task-transition.ts';
import { taskAt } from '../../playback/player/task-positions.ts';
import { nextTaskLabel } from '../stop/task/next-label.ts';
import { useTaskState } from '../stop/task/useTaskState.ts';

export const ANOTHER_ATTACK = 'Try another attack';

/** Undefined outside a challenge. */
export function useChallengeLabel(lessonPlayer: LessonPlayer): string | undefined {
  const { taskState } = useTaskState(lessonPlayer.player);
  useStore(lessonPlayer.store, ({ classAttack }) => classAttack !== undefined);
  return (
    taskState &&
    (lessonPlayer.nextAttack() ? 'Play the top attack' : nextTaskLabel(taskState, lessonPlayer.lesson))
  );
}

/** Once a challenge has ended, starts it again: against its rule, if it has one. Next leads from a flawed fix to its own round. */
export function anotherAttack(taskState: TaskState | undefined): Intent | undefined {
  if (!taskState || nextInTask(taskState) !== 'leave' || taskState.challenge.rule?.flaws) return undefined;
  const { stage, tracks } = taskState.at;
  const { base } = taskAt(taskState.challenge, stage);
  if (stage.name === 'outcome') return { kind: 'retry' };
  return tracks[0]!.index > base ? { kind: 'continue-from', index: base } : undefined;
}
