/** Finds the moment that shows a stall, and the repair that ends it. */
import type { Blockage } from '../../../simulator/liveness/blockage.ts';
import { reachesIn } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { indexOf, type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { type ContactAttempt, failedAttempts, missedBy } from './attempt.ts';
import { blockageAt, lastingBlockage } from './blockage.ts';
import { hasDecided } from './decided.ts';
import { type Forecast, waitingIn } from './forecast.ts';
import { type Futures, lastOf } from './futures.ts';
import { type Repair, repairOf } from './repair.ts';
import { isReplicaResult, resultsOf } from './results.ts';

/** The first attempt that shows the stall as it will stay, after everything that still succeeds. */
function tellingAttempt(forecast: Forecast, final: Blockage, settled: number): ContactAttempt | undefined {
  const { run, from } = forecast;
  if (!('node' in final)) return undefined;
  const all = failedAttempts(run, from);
  const attempts = all.filter(({ at }) => at >= settled);
  const isTelling = ({ node, at, sent }: ContactAttempt): boolean => {
    if (final.kind !== 'no quorum' || !final.isGeneral || forecast.unserved.includes(final.node))
      return node === final.node;
    const { world } = run.branch.moments[at]!;
    const first = reachesIn(run.protocol, world)?.find(
      (one) => !(one.node in world.byzantine) && one.present.some((id) => final.present.includes(id)),
    );
    return (
      sent >= from &&
      first?.node === node &&
      first.leads === final.leads &&
      first.isElecting === final.isElecting
    );
  };
  return (
    attempts.find((one) => one.messages.length > 1 && isTelling(one)) ??
    attempts.find(isTelling) ??
    missedBy(final.node, all, settled)
  );
}

/** Where the protocol does not say whom a node waits for, the repair shows it. */
function narrowed(blockage: Blockage, repair: Repair, world: World): Blockage {
  if (
    blockage.kind !== 'unreachable' ||
    blockage.needed !== undefined ||
    repair.kind === 'unknown' ||
    repair.kind === 'needless'
  )
    return blockage;
  if (repair.kind === 'impossible') {
    const hasSent = (from: NodeId, to: NodeId): boolean =>
      nodeOf(world, from).sent[indexOf(world.setup.cluster, to)]! > 0;
    const isKnown = blockage.absent.some(
      ({ node }) => hasSent(node, blockage.node) || hasSent(blockage.node, node),
    );
    return isKnown || blockage.isStranded ? blockage : { ...blockage, kind: 'abandoned', absent: [] };
  }
  const actions = [...repair.actions, ...repair.alternatives];
  const absent = blockage.absent.filter(({ node, obstacle }) =>
    actions.some((action) =>
      obstacle === 'cut off'
        ? action.kind === 'heal'
        : action.kind !== 'command' && 'node' in action && action.node === node,
    ),
  );
  const { length: requests } = actions.filter(({ kind }) => kind === 'command');
  const hasBegun = requests === 0 || world.nodes.some(({ sent }) => sent.some(Boolean));
  if (hasBegun && absent.length > 0) return { ...blockage, absent };
  // A new request only gets around an absent node, and does not clear it.
  const isInvolved = hasBegun && requests === actions.length;
  return isInvolved || blockage.isStranded ? blockage : { ...blockage, kind: 'abandoned', absent: [] };
}

export interface StallEvidence {
  /** The moment of the forecast that shows it. */
  readonly at: number;
  readonly attempt?: ContactAttempt | undefined;
  /** Absent if there is no result so far, but no proof that none will come. */
  readonly blockage?: Blockage;
  /** The moment that `blockage` describes. In a trial, it is one of the trial. */
  readonly judgedAt: number;
  readonly repair: Repair;
}

/** Of the nodes without a quorum, the one that tells most is correct, and had a quorum before the action. */
function asSeenByVictim(
  blockage: Blockage | undefined,
  { run, unserved }: Forecast,
  index: number,
  fork: World,
): Blockage | undefined {
  if (blockage?.kind !== 'no quorum') return blockage;
  const { protocol, branch } = run;
  const { world } = branch.moments[index]!;
  const able = reachesIn(protocol, fork)!.flatMap(({ node, suffices }) => (suffices ? node : []));
  const short = reachesIn(protocol, world)!.filter(
    ({ node, suffices }) =>
      !suffices &&
      !(node in world.byzantine) &&
      ((blockage.isGeneral && !hasDecided(run, index)) || unserved.includes(node)),
  );
  const victims = short.some(({ node }) => able.includes(node))
    ? short.filter(({ node }) => able.includes(node))
    : short;
  if (victims.length === 0 || victims.some(({ node }) => node === blockage.node)) return blockage;
  return { kind: 'no quorum', ...victims[0]!, isGeneral: blockage.isGeneral };
}

/** The forecast that shows the stall. If the action adds to the nodes that get no result, it names only those. */
export function stalledOf({ actual, baseline, fork }: Futures): Forecast {
  const last = lastOf(actual);
  const waiting = waitingIn(last.run.protocol, fork.world);
  if (last.unserved.length < 2 || !last.unserved.some((id) => waiting.includes(id))) return last;
  const added = last.unserved.filter((id) => !baseline()?.forecast.unserved.includes(id));
  return added.length > 0 ? { ...last, unserved: added } : last;
}

export function stallOf(futures: Futures): StallEvidence {
  const { actual: future, actions, fork } = futures;
  const action = actions.at(-1)?.action;
  const recent = action && 'node' in action ? action.node : undefined;
  const { forecast } = future;
  const { run, from, isIdle, events } = forecast;
  const last = stalledOf(futures);
  const final = asSeenByVictim(lastingBlockage(last), last, latest(last.run).index, fork.world);
  const settled = Math.max(
    from,
    ...[...resultsOf(forecast, run.branch.moments[from]!).values()]
      .filter(({ owner = '' }) => !(owner in latest(run).world.byzantine))
      .filter((result) => !result.isLater && !isReplicaResult(result))
      .map(({ index }) => index),
    events.find(({ kind }) => kind === 'blocked')?.index ?? 0,
  );
  const attempt = final && tellingAttempt(forecast, final, settled);
  const at = final ? (attempt?.at ?? (isIdle ? latest(run).index : settled)) : from;
  const repair = repairOf(run, at, lastOf(future).unserved, recent, final !== undefined);
  const judgedAt = latest(last.run).index;
  // Absent nodes are to blame only if a count, or their return, shows it.
  const isGuess =
    final?.kind === 'unreachable' &&
    final.needed === undefined &&
    !final.isStranded &&
    !last.isIdle &&
    repair.kind === 'unknown';
  if (!final || isGuess) return { at, judgedAt, repair };
  const shown =
    attempt && last.run === run
      ? asSeenByVictim(blockageAt(run, at, last.unserved), last, at, fork.world)
      : undefined;
  const isShown = shown?.kind === final.kind;
  return {
    at,
    attempt,
    repair,
    judgedAt: isShown ? at : judgedAt,
    blockage: narrowed(isShown ? shown : final, repair, latest(run).world),
  };
}
