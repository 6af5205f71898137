/** Finds the entries that nodes have removed from their logs. */
import { isSameValue, type StateFacts } from '../../engine/facts.ts';
import type { Node } from '../../engine/world.ts';
import { runStart } from './messages.ts';
import type { Branch } from './timeline.ts';

export interface Deletion {
  /** The node while it still had them. */
  readonly before: Node;
  readonly indexes: readonly number[];
  /** The moment at which they were gone. */
  readonly at: number;
  /** They were not on disk when it crashed. */
  readonly isLost: boolean;
}

/** Only the end of a long log is compared. */
const DEPTH = 32;

/** Each node's latest deletion after moment `from` and up to `to`. Compaction and a lesson's setup delete nothing. */
export function deletionsIn(
  facts: StateFacts,
  branch: Branch,
  from: number,
  to: number,
): readonly Deletion[] {
  const latest = new Map<number, Deletion>();
  for (let at = Math.max(from, runStart(branch, to)) + 1; at <= to; at++) {
    const { world, action } = branch.moments[at]!;
    for (const [i, before] of branch.moments[at - 1]!.world.nodes.entries()) {
      const node = world.nodes[i]!;
      if (node.state === before.state || action?.kind === 'given') continue;
      const [was, is] = [facts.log(before), facts.log(node)];
      if (!was || !is) continue;
      const indexes: number[] = [];
      for (let index = Math.max(was.first, is.first, was.last - DEPTH); index <= was.last; index++) {
        const [old, current] = [was.entry(index), index <= is.last ? is.entry(index) : undefined];
        if (old && !(current && isSameValue(old.value, current.value))) indexes.push(index);
      }
      if (indexes.length > 0) latest.set(i, { before, indexes, at, isLost: !node.up });
    }
  }
  return [...latest.values()];
}
