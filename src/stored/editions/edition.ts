/** An edition is a lesson or demonstration as an earlier release had it. See docs/reference/compatibility.md. */
import type { Demo } from '../../course/lesson/course/demo.ts';
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import { editionId } from '../../course/lesson/ids/id.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { CHANGED_RUNS } from '../links/corrections.ts';
import { correctionsIn, type Erratum, withErrata } from './errata.ts';
import type { PositionalLesson } from '../ids/positional-ids.ts';
import { currentStepIds } from './released-steps.ts';

/** What the site keeps of one release. */
export interface ReleasedCourse {
  /** Markdown by id. */
  readonly lessons: Readonly<Record<string, string>>;
  readonly lectures: Readonly<Record<string, string>>;
  readonly demos: readonly Demo[];
  /** Empty unless the release's links could hold moves. */
  readonly puzzles: readonly Puzzle[];
  /** Empty if the lessons have their ids in their text. */
  readonly positions: readonly PositionalLesson[];
  readonly errata: readonly Erratum[];
}

/** Gives a released lesson its address, its notice and its corrections. */
export function asEdition(lesson: Lesson, release: string, errata: readonly Erratum[]): Lesson {
  const id = editionId(lesson.id, release);
  const corrected = withErrata(lesson, errata);
  const steps = corrected.steps.map((step) => ({
    ...step,
    edition: {
      release,
      current: `#/lesson/${currentStepIds(`${lesson.id}/${step.id}`, release).join('/')}`,
      isRunChanged: CHANGED_RUNS[id]?.includes(step.id) === true,
    },
  }));
  return { ...corrected, id, steps };
}

/** Gives a released puzzle its edition and its corrections. */
export const asEarlierPuzzle = (puzzle: Puzzle, edition: string, errata: readonly Erratum[]): Puzzle => ({
  ...puzzle,
  edition,
  proves: [...puzzle.proves, ...correctionsIn(puzzle, errata)],
});
