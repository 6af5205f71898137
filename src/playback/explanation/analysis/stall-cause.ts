/** Compares a stall with the run without the action, to tell what may be given as its reason. */
import { traitsOf } from '../../../engine/action.ts';
import type { Blockage } from '../../../simulator/liveness/blockage.ts';
import { absentees, lacksQuorum } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { hasDecided } from './decided.ts';
import type { Forecast } from './forecast.ts';
import { type Futures, isRepair, lastOf } from './futures.ts';

export function isStalled(forecast: Forecast): boolean {
  const { run, isLive } = forecast;
  return (
    !isLive || (decidesOnce(run.protocol) && !hasDecided(run) && lacksQuorum(run.protocol, latest(run).world))
  );
}

/** Whether the same nodes get no result without the action. A quorum that it takes away needs no simulation. */
export function isStalledAnyway({ actual, baseline, fork }: Futures): boolean {
  const { run, unserved } = lastOf(actual);
  const isGeneral = !hasDecided(run) && lacksQuorum(run.protocol, latest(run).world);
  const hasLiars = Object.keys(fork.world.byzantine).length > 0;
  if (isGeneral && !hasLiars && !lacksQuorum(run.protocol, fork.world)) return false;
  const other = baseline() && (actual.trial() ? lastOf(baseline()!) : baseline()!.forecast);
  if (!other || !isStalled(other) || hasDecided(other.run) !== hasDecided(run)) return false;
  if (isGeneral) return lacksQuorum(run.protocol, latest(other.run).world) || (hasLiars && !other.isFruitful);
  return unserved.length > 0
    ? unserved.every((id) => other.unserved.includes(id))
    : other.unserved.length === 0 || decidesOnce(run.protocol);
}

/**
 * The blockage, as far as the other future bears it out. Only nodes that are absent in both futures explain a stall
 * that comes anyway, and they do not explain one that a change of timing brings about.
 */
export function testedBlockage(
  blockage: Blockage,
  { actions, actual, fork }: Futures,
  isAnyway: boolean,
): Blockage | undefined {
  if (!('node' in blockage) || blockage.absent.length === 0 || actions.some(isRepair)) return blockage;
  const { node, absent } = blockage;
  const isCounted = blockage.kind === 'no quorum' || 'needed' in blockage || 'isStranded' in blockage;
  const isTiming = actions.length > 0 && actions.every(({ action }) => traitsOf(action!).changesTiming);
  if (!isAnyway) return isTiming && !isCounted ? undefined : blockage;
  const earlier = absentees(
    actual.forecast.run.protocol,
    fork.world,
    node,
    absent.map((one) => one.node),
  )
    // A cut is described as it is now, since the action may have widened it.
    .map((then) => absent.find((now) => now.node === then.node && now.obstacle === then.obstacle) ?? then);
  if (earlier.length === 0) return undefined;
  return isCounted ? blockage : { ...blockage, absent: earlier };
}
