/** A mistake that a student could make, written as an edit of the reference solution. */
import type { BuildExercise } from '../../src/features/build/logic/exercise.ts';

/** A text that occurs exactly once, and what replaces it. */
export type Replacement = readonly [from: string, to: string];

export interface Mistake {
  readonly id: string;
  /** The stage whose reference it changes, and whose tests must catch it. Counted from 1. */
  readonly stage: number;
  /** In the runs that ignore the seed: the lemma that it breaks, the property that it violates, or the test that waits in vain. */
  readonly caughtBy: string;
  readonly replacements: readonly Replacement[];
}

export const mistakesAt =
  (stage: number) =>
  (id: string, caughtBy: string, ...replacements: readonly Replacement[]): Mistake => ({
    id,
    stage,
    caughtBy,
    replacements,
  });

export const sourceWith = (
  { id: exercise, stages }: BuildExercise,
  { id, stage, replacements }: Omit<Mistake, 'caughtBy'>,
): string =>
  replacements.reduce(
    (source, [from, to]) => {
      const parts = source.split(from);
      if (parts.length !== 2)
        throw new Error(
          `The mistake ${id} expects this text once in stage ${stage} of ${exercise}, but it occurs ${parts.length - 1} times. ` +
            `Update the replacement so that it makes the same mistake in today's reference.\n${from}`,
        );
      return parts.join(to);
    },
    stages[stage - 1]!.reference,
  );
