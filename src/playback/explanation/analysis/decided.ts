/** Whether a protocol that decides once has done so. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { keyEventOf } from '../../../simulator/timeline/key-events.ts';
import { runStart } from '../../../simulator/timeline/messages.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';

/** The moment at which a value was last chosen, which no node need know. */
export function choiceIn(run: Run, index = latest(run).index): number | undefined {
  const { protocol, branch } = run;
  return branch.moments
    .slice(runStart(branch, index) + 1, index + 1)
    .findLast(
      ({ index: at, history }) =>
        keyEventOf(protocol.facts, eventAt(branch, at)!, history, branch.moments[at - 1]!.history)?.kind ===
        'chosen',
    )?.index;
}

export function hasDecided(run: Run, index = latest(run).index): boolean {
  const { world } = run.branch.moments[index]!;
  return (
    decidesOnce(run.protocol) &&
    (world.nodes.some((node) => run.protocol.facts.node(node, world).decision !== undefined) ||
      choiceIn(run, index) !== undefined)
  );
}

/** Among the running nodes. */
export const undecidedIn = ({ facts }: Protocol, world: World): readonly NodeId[] =>
  world.nodes.filter((node) => node.up && facts.node(node, world).decision === undefined).map(({ id }) => id);
