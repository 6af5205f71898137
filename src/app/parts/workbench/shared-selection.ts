/** What can be selected in a figure whose state goes to other windows or to a host. */
import type { Selection } from '../../../views/shared/input/selection.ts';

/**
 * That state holds only the actions on the first run, which the second one mirrors. So a node of the second run opens the
 * menu of the first, and only its log entries, which have no actions, are its own.
 */
export function sharedSelection(selection: Selection | undefined): Selection | undefined {
  if (!selection?.isBeside || selection.kind === 'entry') return selection;
  return selection.kind === 'node' ? { kind: 'node', id: selection.id } : undefined;
}
