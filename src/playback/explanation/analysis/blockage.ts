/** Judges whether what blocks a run will last. */
import { type Blockage, blockageIn } from '../../../simulator/liveness/blockage.ts';
import { hasConnectedQuorum } from '../../../simulator/liveness/connected-quorum.ts';
import { lacksQuorum, isStranded, reachesIn } from '../../../simulator/liveness/reach.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { commonQuorum } from '../../../engine/quorum.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { waitsAt } from '../../../simulator/timeline/waits.ts';
import { hasDecided } from './decided.ts';
import type { Forecast } from './forecast.ts';
import { longestTimer } from '../../../simulator/liveness/stall.ts';

export function blockageAt(run: Run, index: number, unserved: readonly NodeId[]): Blockage | undefined {
  const { protocol, branch } = run;
  const isDecided = unserved.length > 0 && hasDecided(run, index);
  return blockageIn(
    protocol,
    branch.moments[index]!.world,
    unserved,
    waitsAt(protocol, branch, index),
    isDecided,
  );
}

/** Whether no node's role, epoch, log or decision changed in the second half of the forecast, although the timers had time to expire. */
function isFrozen({ run, from, unserved }: Forecast, among: (id: NodeId) => boolean): boolean {
  const {
    protocol: { facts },
    branch,
  } = run;
  const print = (world: World): string =>
    JSON.stringify(
      world.nodes
        .filter(({ id }) => among(id))
        .map((node) => [facts.node(node, world), facts.log(node)?.committed]),
    );
  const { index, world } = latest(run);
  const middle = branch.moments[(from + index) >> 1]!.world;
  const retry = longestTimer({ ...world, nodes: unserved.map((id) => nodeOf(world, id)) });
  const patience = Math.max(retry, longestTimer(branch.moments[from]!.world));
  return world.now - middle.now >= patience && print(middle) === print(world);
}

/** The blockage at the end of a forecast, if waiting longer cannot end it. A long wait alone proves nothing. */
export function lastingBlockage(forecast: Forecast): Blockage | undefined {
  const { run, unserved, isIdle } = forecast;
  const { protocol } = run;
  const { index, world } = latest(run);
  const blockage = blockageAt(run, index, unserved);
  if (!blockage || isIdle || blockage.kind === 'total loss' || lacksQuorum(protocol, world)) return blockage;
  // A client that collects its own quorums gains nothing from those of the others.
  const isShort = (id: NodeId): boolean =>
    nodeOf(world, id).kind === 'client' &&
    reachesIn(protocol, world)?.find(({ node }) => node === id)?.suffices === false;
  if (unserved.length > 0 && unserved.every((id) => isStranded(protocol, world, id) || isShort(id)))
    return blockage;
  if (blockage.kind === 'abandoned' || world.network.loss > 0) return undefined;
  const isConnected = (id: NodeId): boolean => !isStranded(protocol, world, id);
  // Where the quorum is not a simple count, as during a change of membership or in a user's protocol,
  // candidates may retry forever.
  const isHopeless =
    ('needed' in blockage ||
      !hasConnectedQuorum(protocol, {
        ...world,
        nodes: world.nodes.map((node) => ({ ...node, up: isActive(node) })),
      })) &&
    !commonQuorum(protocol, world) &&
    !forecast.events.some(({ kind }) => kind === 'elected');
  return isHopeless || isFrozen(forecast, isConnected) ? blockage : undefined;
}
