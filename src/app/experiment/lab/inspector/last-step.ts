/** Finds the step of a node that the inspector shows. */
import type { RunEvent } from '../../../../engine/event.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { type Branch, eventAt } from '../../../../simulator/timeline/timeline.ts';

/** How many moments back a node's step is sought. */
const LOOKBACK = 300;

/** The node's latest step up to moment `index`. A crash ends what came before it. */
export function lastStepOf(branch: Branch, index: number, node: NodeId): RunEvent | undefined {
  for (let at = index; at > Math.max(0, index - LOOKBACK); at--) {
    const { fired, action } = branch.moments[at]!;
    if (fired[0]?.node === node) return eventAt(branch, at);
    if (action?.kind === 'crash' && action.node === node) break;
  }
  return undefined;
}
