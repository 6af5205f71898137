/** Lists a lesson's challenges and its task, so that they can be offered without loading the lesson. */
import type { Inline, Lesson } from '../../course/lesson/lesson.ts';
import { challengeAt, stopOutlinesOf } from '../../course/lesson/stops.ts';
import { challengeKey, taskKey } from '../../course/lesson/task/task-keys.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { stepHref } from '../course/step-link.ts';

export interface ListedTask {
  readonly kind: 'challenge' | 'task';
  /** The name under which its solution is saved. */
  readonly key: string;
  readonly goal: readonly Inline[];
  readonly href: string;
}

export function tasksOf(lesson: Lesson): readonly ListedTask[] {
  const challenges = lesson.steps.flatMap((step, index) =>
    stopOutlinesOf(step, index).flatMap((stop): readonly ListedTask[] => {
      const block = challengeAt(step, stop);
      const href = stepHref(lesson, step, stop.stopNumber);
      return block
        ? [{ kind: 'challenge', key: challengeKey(lesson, step, block), goal: block.text, href }]
        : [];
    }),
  );
  if (!lesson.task) return challenges;
  const href = writeRoute({ page: 'end', lesson: lesson.id });
  return [...challenges, { kind: 'task', key: taskKey(lesson), goal: lesson.task.text, href }];
}
