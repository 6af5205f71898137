/** Finds the fewest actions that end a stall, by trying them in a simulation. */
import type { Blockage } from '../../../simulator/liveness/blockage.ts';
import { reachesIn, isStranded } from '../../../simulator/liveness/reach.ts';
import { act, forkRun, latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Action } from '../../../engine/action.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { decidesOnce } from '../../lab/workload.ts';
import { remediesAt } from '../actions.ts';
import { isUnused } from '../display-text.ts';
import { type Forecast, forecastOf, probed, probesOf, waitingIn } from './forecast.ts';
import { lastingBlockage } from './blockage.ts';

/** How many combinations are simulated, and how many are considered at all. */
const [MOST_TRIALS, MOST_CANDIDATES] = [6, 64];
/** After so many simulated events, the search only removes actions from a repair that works. */
const EVENT_BUDGET = 800;

export type Repair =
  /** Each of the `alternatives` would work instead of a single action. `isUnsafe`: the run then violates a property. */
  | {
      readonly kind: 'found';
      readonly actions: readonly Action[];
      readonly alternatives: readonly Action[];
      readonly isUnsafe: boolean;
    }
  /** What still blocks the run after every fault has ended. */
  | { readonly kind: 'impossible'; readonly blockage: Blockage }
  /** The same trial succeeds without any action, so it would prove nothing about a repair. */
  | { readonly kind: 'needless' }
  | { readonly kind: 'unknown' };

/** One action for each fault. `recent` nodes come first, because undoing the last action is the easiest to follow. */
function remediesIn(
  { held, network, setup, cuts, nodes, byzantine, off }: World,
  recent: NodeId | undefined,
): readonly Action[] {
  const { latencyMin, latencyMax } = setup.network;
  const remedies: (Action | false)[] = [
    held && { kind: 'hold', held: false },
    (network.loss > 0 || network.latencyMax > latencyMax) && {
      kind: 'network',
      loss: 0,
      latencyMin,
      latencyMax,
    },
    (network.slow !== undefined || cuts.some(Boolean)) && { kind: 'heal' },
  ];
  for (const one of nodes.toSorted(
    (a, b) =>
      Number(a.id in byzantine) - Number(b.id in byzantine) ||
      Number(b.id === recent) - Number(a.id === recent),
  ))
    remedies.push(...remediesAt(one));
  for (const liar of nodes.filter(({ id }) => id in byzantine)) {
    const remedy: Action = { kind: 'turn', node: liar.id, way: '' };
    // Any change may get past a liar by luck. A silent node is only one voter less.
    if (liar.id === recent && isActive(liar) && byzantine[recent] !== 'stays silent')
      remedies.unshift(remedy);
    else remedies.push(remedy);
  }
  for (const rule of new Set([...off, ...nodes.flatMap(({ faults }) => faults?.off ?? [])]))
    remedies.push({ kind: 'switch', rule, on: true });
  return remedies.filter((remedy) => remedy !== false);
}

function* subsetsOf<T>(items: readonly T[], size: number): Generator<readonly T[]> {
  if (size === 0) yield [];
  else
    for (const [i, item] of items.entries())
      for (const rest of subsetsOf(items.slice(i + 1), size - 1)) yield [item, ...rest];
}

/** The smallest first. */
function candidatesAmong(actions: readonly Action[]): readonly (readonly Action[])[] {
  const candidates: (readonly Action[])[] = [];
  for (let size = 1; size <= actions.length; size++)
    for (const subset of subsetsOf(actions, size))
      if (candidates.push(subset) === MOST_CANDIDATES) return candidates;
  return candidates;
}

/** Rules out, without a simulation, a repair that leaves a quorum missing. A node that is recovering may yet count. */
function isPromising(run: Run, unserved: readonly NodeId[]): boolean {
  const { protocol } = run;
  const { world } = latest(run);
  const reaches = reachesIn(protocol, world);
  if (!reaches || reaches.some(({ absent }) => absent.some(({ obstacle }) => obstacle === 'recovering')))
    return true;
  return reaches.some(({ suffices }) => suffices) && !unserved.some((id) => isStranded(protocol, world, id));
}

const isRestored = ({ isLive, isFruitful }: Forecast): boolean => isLive && isFruitful;

/** `index` is the moment at which the repair is made. `isLasting`: waiting is known not to help. */
export function repairOf(
  stalled: Run,
  index: number,
  unserved: readonly NodeId[],
  recent: NodeId | undefined,
  isLasting: boolean,
): Repair {
  const { world, broken } = stalled.branch.moments[index]!;
  const repaired = (actions: readonly Action[]): Run => {
    const run = forkRun(stalled, index, stalled.branch.id);
    for (const action of actions) act(run, action);
    return run;
  };
  let [spent, isUnsafe] = [0, false];
  const resultOf = (run: Run): Forecast => {
    // A waiting client is test enough, so there is no need to let the cluster settle.
    const isAwaited = waitingIn(run.protocol, latest(run).world).some(
      (id) => nodeOf(world, id).kind === 'client',
    );
    const forecast = forecastOf(run, latest(run).index, undefined, isAwaited ? { calm: 0 } : {});
    // Serving another client proves nothing about one that has yet to ask.
    const unasked = unserved.find(
      (id) => nodeOf(world, id).kind === 'client' && !waitingIn(run.protocol, world).includes(id),
    );
    const result = probed(forecast, forecast.isLive ? unasked : undefined) ?? forecast;
    if (isRestored(result)) isUnsafe = broken.length === 0 && latest(result.run).broken.length > 0;
    spent += latest(result.run).index - index;
    return result;
  };
  const works = (run: Run): boolean => isPromising(run, unserved) && isRestored(resultOf(run));

  const remedies = remediesIn(world, recent);
  const requests = decidesOnce(stalled.protocol) ? probesOf(stalled, world).slice(0, 1) : [];
  const all = [...remedies, ...requests];
  if (!isLasting && all.length > 0 && works(repaired([]))) return { kind: 'needless' };
  spent = 0;
  let trials = 0;
  for (const actions of candidatesAmong(all)) {
    const run = repaired(actions);
    if (!isPromising(run, unserved)) continue;
    if (works(run)) {
      const others =
        actions.length > 1
          ? []
          : all
              .slice(all.indexOf(actions[0]!) + 1)
              .filter(
                (one) =>
                  one.kind === 'restart' &&
                  one.kind === actions[0]!.kind &&
                  (stalled.protocol.quorum !== undefined || !isUnused(world, one.node)),
              );
      return {
        kind: 'found',
        actions,
        isUnsafe,
        alternatives: others.slice(0, 2).filter((other) => spent <= EVENT_BUDGET && works(repaired([other]))),
      };
    }
    if (++trials === MOST_TRIALS || spent > EVENT_BUDGET) break;
  }
  const utmost = resultOf(repaired(all));
  if (isRestored(utmost) && all.length > 0) {
    const actions = all.reduceRight((kept, action) => {
      const fewer = kept.filter((one) => one !== action);
      return fewer.length > 0 && works(repaired(fewer)) ? fewer : kept;
    }, all);
    return { kind: 'found', actions, isUnsafe, alternatives: [] };
  }
  const blockage = utmost.isLive ? undefined : lastingBlockage(utmost);
  return blockage ? { kind: 'impossible', blockage } : { kind: 'unknown' };
}
