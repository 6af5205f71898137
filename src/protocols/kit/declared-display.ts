/** The part of a node's picture that follows from its facts. */
import type { NodeFacts, LogFacts } from '../../engine/facts.ts';
import type { NodeDisplay, LogCell, LogDisplay } from '../../engine/view-model.ts';
import type { CollectedQuorum, EntryFacts } from '../../engine/declarations.ts';

/** `word` is what the protocol calls an epoch. */
export function declaredDisplay({ role, leads, isElecting, epoch }: NodeFacts, word: string): NodeDisplay {
  const mark = leads ? 'crown' : isElecting ? 'question' : 'none';
  return epoch === undefined ? { role, mark } : { role, mark, epoch: { word, number: epoch } };
}

/** `details` adds to a cell, and must give the text of any value that is not a string. */
export const declaredLog = (
  { first, last, committed, entry: entryAt }: LogFacts,
  details?: (index: number, entry: EntryFacts) => Partial<LogCell>,
): LogDisplay => ({
  first,
  last,
  commit: committed,
  applied: committed,
  cell(index) {
    const entry = entryAt(index);
    if (!entry) return undefined;
    const cell = { index, epoch: entry.epoch, text: entry.value as string };
    return { ...cell, ...(entry.isConfiguration && { kind: 'members' }), ...details?.(index, entry) };
  },
});

/** Of several quorums that are all needed, the tally shows the one that is furthest from complete. */
export function declaredTally(quorums: readonly CollectedQuorum[]): Pick<NodeDisplay, 'tally'> {
  const lacking = ({ had, needed }: CollectedQuorum): number => needed - had.length;
  const [shown] = quorums.toSorted((a, b) => lacking(b) - lacking(a));
  return shown ? { tally: { had: shown.had, needed: shown.needed } } : {};
}

/** `2 of 5`, or `2 of 3 and 1 of 3` for a joint quorum. */
export const countInWords = (quorums: readonly CollectedQuorum[]): string =>
  quorums.map(({ had, voters }) => `${had.length} of ${voters.length}`).join(' and ');
