/** Finds where a lesson can continue from a user's run, and encodes that in the lesson id. */
import type { Run } from '../../drivers/run.ts';
import { leadersOf } from '../../engine/facts.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { NodeId, World } from '../../engine/world.ts';
import { userActionsOf, writeUserActions } from '../../timeline/user-actions.ts';
import type { PriorRun } from '../lesson.ts';

/** Separates the lesson id from the encoded run. */
const AND = '~';

/** The id of a lesson that continues from a run. */
export const continuationId = (lesson: string, { at, userActions }: PriorRun): string =>
  [lesson, at, ...(userActions === '' ? [] : [userActions])].join(AND);

/** The run encoded in an id, if any. Its actions are not validated here. */
export function priorRunIn(id: string): PriorRun | undefined {
  const [, at, ...userActions] = id.split(AND);
  return at !== undefined && /^\d{1,6}$/.test(at)
    ? { at: Number(at), userActions: userActions.join(AND) }
    : undefined;
}

/** The leader, provided that all running nodes are in the same epoch. */
export function leaderIn({ facts }: Protocol, world: World): NodeId | undefined {
  const epochs = new Set(world.nodes.filter(({ up }) => up).map((node) => facts.node(node, world).epoch));
  return epochs.size === 1 && !epochs.has(undefined) ? leadersOf(facts, world)[0]?.id : undefined;
}

/** The last moment with a leader, running timers, and no faults or disabled rules, if any. */
export function lastHealthyMoment({ protocol, branch }: Run): PriorRun | undefined {
  const at = branch.moments.findLastIndex(
    ({ world }) =>
      world.nodes.every(({ up, faults }) => up && !faults) &&
      !world.network.slow &&
      world.cuts.every((cuts) => cuts === 0) &&
      world.off.length === 0 &&
      !world.held &&
      leaderIn(protocol, world) !== undefined,
  );
  if (at < 0) return undefined;
  const { cluster } = branch.moments[0]!.world.setup;
  return {
    at,
    userActions: writeUserActions(
      cluster,
      userActionsOf(branch).filter(({ after }) => after < at),
    ),
  };
}
