/** Finds the timeouts with which nodes begin an election. */
import { type Node, nodeOf } from '../../../engine/world.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { Branch, Moment } from '../../../simulator/timeline/timeline.ts';

/** After moment `since`, up to and including `until`. */
export const electionStarts = ({ protocol, branch }: Run, since: number, until: number): readonly Moment[] =>
  branch.moments.slice(since + 1, until + 1).filter(({ action, world, index }) => {
    if (action?.kind !== 'fire') return false;
    const [was, is] = [branch.moments[index - 1]!.world, world].map((one) =>
      protocol.facts.node(nodeOf(one, action.node), one),
    );
    return (is!.isElecting && !was!.isElecting) || (is!.epoch ?? 0) > (was!.epoch ?? 0);
  });

/** Of the timeouts that come by themselves, those that are the first to move beyond every epoch so far. */
export function raceWinners(run: Run, since: number, until: number): readonly Moment[] {
  const { protocol, branch } = run;
  const standing = ({ world }: Moment): number =>
    Math.max(
      ...world.nodes.map((node) => {
        const { epoch = 0, isElecting } = protocol.facts.node(node, world);
        // A pre-vote raises no epoch.
        return 2 * epoch + Number(isElecting === true);
      }),
    );
  return electionStarts(run, since, until).filter(
    (start) => start.by !== 'user' && standing(start) > standing(branch.moments[start.index - 1]!),
  );
}

/** The timer that fires at this moment. */
export function expiredTimer({ moments }: Branch, index: number): Node['timers'][string] {
  const { node, timer } = moments[index]!.action as Extract<Moment['action'], { readonly kind: 'fire' }>;
  return nodeOf(moments[index - 1]!.world, node).timers[timer]!;
}
