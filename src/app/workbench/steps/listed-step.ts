/** What a list says about a step of a run. */
import type { ReactNode } from 'react';

/** The part that a step plays in a failure. */
export type StepMark = 'evidence' | 'wrong' | 'harm';

export interface ListedStep {
  /** The moment that it shows. Several steps may share one. */
  readonly at: number;
  readonly says: ReactNode;
  /** By default, its position in the list. 0 leaves it unnumbered. */
  readonly number?: number;
  readonly mark?: StepMark | undefined;
  /** Draws attention to its details. */
  readonly isHighlighted?: boolean;
  /** Shown below the sentence. It may have controls of its own. */
  readonly details?: ReactNode;
}

/** A wrong step, and the earlier steps that show why it is wrong. */
type Cause<S> = S & { readonly evidence: readonly S[] };

/** The evidence, and then the wrong step. */
export const causeSteps = <S>(wrong: Cause<S>): readonly (S & { readonly mark: StepMark })[] => [
  ...wrong.evidence.map((step) => ({ ...step, mark: 'evidence' as const })),
  { ...wrong, mark: 'wrong' },
];

/** The mark of a moment in the list of the whole run. */
export const markAt = (wrong: Cause<ListedStep> | undefined, at: number): StepMark | undefined =>
  wrong && causeSteps(wrong).findLast((step) => step.at === at)?.mark;
