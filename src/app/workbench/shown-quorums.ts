/** Chooses the quorums that a picture outlines. */
import type { Quorum } from '../../engine/view-model.ts';
import { isReticent } from '../../views/shared/labels/weakening-note.ts';
import type { Marks } from '../../views/shared/subject/marks.ts';

const NONE: readonly Quorum[] = [];

/** A subject's own quorums replace those that the run has `formed`. While the reader has a move to make, only its target is marked. */
export function shownQuorums(marks: Marks, index: number, formed: readonly Quorum[]): readonly Quorum[] {
  const { subject } = marks;
  // A stop that plays nothing and points elsewhere is not about the quorum that an earlier one formed.
  const isLeftOver = marks.stop?.from === index && subject?.entries.some(({ label }) => label);
  return subject?.at === index &&
    (subject.quorums.length > 0 || isLeftOver || isReticent(marks) || marks.hidesQuorums)
    ? subject.quorums.map(({ members, label = 'quorum', isPartial, isCommitted }, i) => ({
        members,
        says: label,
        decides: !isPartial,
        // A second quorum is there to be told apart from the first.
        ...(!(isCommitted && i === 0 && !marks.hidesHints) && { tone: 'accent' }),
      }))
    : marks.invited
      ? NONE
      : formed;
}
