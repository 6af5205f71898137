/** The planned time of a lesson's steps. */
import type { Step } from './lesson.ts';

export interface TimedLesson {
  readonly minutes: number;
  readonly steps: readonly Pick<Step, 'id' | 'time'>[];
}

/** Each step's planned seconds: its own time, or an equal share of the remainder. */
export function budgets({ steps, minutes }: TimedLesson): readonly number[] {
  const said = steps.reduce((sum, { time }) => sum + (time ?? 0), 0);
  const silent = steps.filter(({ time }) => time === undefined).length;
  const share = silent === 0 ? 0 : Math.max(30, (minutes * 60 - said) / silent);
  return steps.map(({ time }) => time ?? share);
}
