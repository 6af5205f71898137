/** Lets a view lay itself out once for a whole step. */
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';
import type { Marks } from './marks.ts';

/**
 * The moments at which a step's tables are likely to be largest: its start, its end, and the end of each run that it resets.
 * A what-if has those of the script that it left. Outside a lesson there are none.
 */
export function fullestMoments(marks: Marks, branch: Branch): readonly Moment[] {
  if (marks.origin) return fullestMoments(marks.origin.marks, marks.origin.branch);
  const moments = marks.step ? branch.moments.slice(marks.step.from, marks.step.to + 1) : [];
  return moments.filter(
    (_, i) => i === 0 || i === moments.length - 1 || moments[i + 1]!.action?.kind === 'again',
  );
}
