/** How far the user has come in each lesson. */
import { plainId } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { requestPersistence } from '../shell/persistence.ts';
import { readTable, type StoredTable, type Table, updateTable } from '../shell/stored-table.ts';
import { isProgress, type Progress, restoreProgress } from '../../stored/progress/restore-progress.ts';

/** Progress by lesson. */
export type AllProgress = Table<Progress>;

export const storedProgress = (): StoredTable<Progress> => readTable('progress', isProgress);

/** Progress in today's lessons. */
export const allProgress = (): AllProgress => restoreProgress(storedProgress().entries);

/** The address at which to resume an unfinished lesson. */
export function placeIn(lesson: string): string | undefined {
  const { at, done } = allProgress()[lesson] ?? {};
  return done ? undefined : at;
}

/** The steps up to the furthest count as seen, because a record may not list them. */
function stepsSeen({ seen = [], furthest, step }: Progress, steps: Lesson['steps']): readonly string[] {
  const known = steps.findIndex(({ id }) => id === step);
  const reached = furthest === 0 ? [] : steps.slice(0, (known < 0 ? furthest : known) + 1);
  return [...seen, ...reached.map(({ id }) => id)];
}

/**
 * Records that the user is at the step with this index, and has also been at the steps `visited`. A link or a search hit can open
 * any step, so one counts as reached only for a reader who has seen most of the main steps up to it.
 */
export function noteProgress(
  { id, identity = plainId(id), steps }: Lesson,
  step: number,
  at: string,
  isAtEnd: boolean,
  visited: Iterable<string> = [],
): void {
  const before = allProgress()[identity];
  const seen = new Set([...(before ? stepsSeen(before, steps) : []), ...visited, steps[step]!.id]);
  const main = steps.filter(({ isOptional }, i) => !isOptional && i <= step);
  const isReached = main.filter((one) => seen.has(one.id)).length > main.length / 2;
  const isMain = !steps[step]!.isOptional;
  const known = steps.findIndex((one) => one.id === before?.step && !one.isOptional);
  const furthest = Math.max(isMain && isReached ? step : 0, known < 0 ? (before?.furthest ?? 0) : known);
  // Optional steps finish a lesson only for a reader who has reached its last main step.
  const lastMain = steps.findLastIndex(({ isOptional }) => !isOptional);
  const isFinished = isAtEnd && ((isMain && isReached) || furthest >= lastMain);
  const placeBefore = furthest > 0 ? before?.at : undefined;
  const now = {
    furthest,
    step: steps[furthest]?.id,
    seen: [...seen],
    done: isFinished || (before?.done ?? false),
    // A reader who has seen only an ending does not continue there.
    at: isAtEnd && !isFinished ? placeBefore : at,
    when: Date.now(),
  };
  updateTable(storedProgress(), { [identity]: { ...before, ...now } });
  if (step > 0) requestPersistence();
}
