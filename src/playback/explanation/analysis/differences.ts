/** Compares the results of two futures. What happens alike in both is no effect of the action. */
import { absentees, reachesIn } from '../../../simulator/liveness/reach.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Value } from '../../../engine/declarations.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import { type Futures, isRepair } from './futures.ts';
import { pastOf } from './guarantees.ts';
import { isReplicaResult, REPLICA_RESULTS, type Result, type ResultKind, resultsOf } from './results.ts';

type Change = 'brought about' | 'prevented' | 'replaced' | 'shifted' | 'none';

/** Whether the node had already held the entries of a `stored` result between the fork and that result. */
const wasHeld = (
  { protocol, branch }: Run,
  fork: Moment,
  { kind, owner, index, positions, value }: Result,
): boolean =>
  kind === 'stored' &&
  branch.moments.slice(fork.index + 1, index).some(({ world }) => {
    const log = protocol.facts.log(nodeOf(world, owner!));
    return positions?.every((at, i) => isSameValue(entryAt(log, at)?.value, (value as readonly Value[])[i]));
  });

/** Several nodes that fare alike share one. */
export interface Difference {
  readonly change: Change;
  /** With the action and without it, in the order of time. One of the two may be empty. */
  readonly actual: readonly Result[];
  readonly baseline: readonly Result[];
  /** How much later the result comes, in virtual ms. */
  readonly delay: number;
}

export interface Comparison {
  /** The node from which absence is judged: the leader, or else the next or last to act of those with a quorum, preferably a changed one, or the best connected. */
  readonly witness: NodeId;
  /** The nodes that the action stops, takes out of the witness's reach or leaves there without a quorum, and those that it brings back. */
  readonly lost: readonly NodeId[];
  readonly regained: readonly NodeId[];
  /** Each list has the one that matters most first. */
  readonly effects: readonly Difference[];
  /** What the lost nodes miss. */
  readonly costs: readonly Difference[];
  readonly unchanged: readonly Difference[];
}

export const resultsIn = ({ actual, baseline }: Difference): readonly Result[] =>
  actual.length > 0 ? actual : baseline;

export const ownersOf = (difference: Difference): readonly NodeId[] =>
  resultsIn(difference)
    .flatMap(({ owner }) => owner ?? [])
    .sort();

export const timeOf = ({ branch }: Run, { index }: Result): number => branch.moments[index]!.world.now;

/** A shift of up to one round trip is mere timing. */
export const roundTripIn = ({ network }: World): number => 2 * network.latencyMax;

export function absentFrom({ protocol }: Run, world: World, witness: NodeId): readonly NodeId[] {
  return absentees(protocol, world, witness, world.setup.cluster.ids).map(({ node }) => node);
}

function witnessOf(run: Run, fork: Moment): NodeId {
  const { world } = latest(run);
  const working = world.nodes.filter(isActive).map(({ id }) => id);
  const all =
    reachesIn(run.protocol, world)?.filter(({ suffices, node }) => suffices && !(node in world.byzantine)) ??
    [];
  const before = reachesIn(run.protocol, fork.world) ?? [];
  const affected = all.filter(({ node, present }) =>
    before.some((one) => one.node === node && one.present.length !== present.length),
  );
  const able = all[0]?.leads || affected.length === 0 ? all : affected;
  const isAble = ({ fired }: Moment): boolean => able.some(({ node }) => node === fired[0]?.node);
  const nextOrLastStep = (): Moment | undefined =>
    run.branch.moments.slice(fork.index + 1).find(isAble) ?? pastOf(run, fork.index).findLast(isAble);
  return (
    (able[0]?.leads ? undefined : nextOrLastStep()?.fired[0]!.node) ??
    able[0]?.node ??
    leaderIn(run.protocol, world)?.id ??
    working.toSorted((a, b) => absentFrom(run, world, a).length - absentFrom(run, world, b).length)[0] ??
    world.nodes[0]!.id
  );
}

/** Of the elections or views that only one future has, one on each side is kept, and the two correspond. */
function pairUp(kind: ResultKind, ...sides: readonly [Map<string, Result>, Map<string, Result>]): void {
  const own = sides.map((side, i) =>
    [...side.values()].filter((one) => one.kind === kind && !sides[1 - i]!.has(one.id)),
  );
  // If the action rules out one of several elections, the news is who leads now, even if that node also wins without it.
  if (kind === 'elected' && own[0]!.length === 0 && own[1]!.length > 0) {
    const shared = [...sides[0].values()].findLast((one) => one.kind === kind);
    if (shared) {
      own[0] = [shared];
      sides[1].delete(shared.id);
    }
  }
  // Where both futures change their leader, they part at the first change. Otherwise the last one lasts.
  const at = kind === 'elected' && own.every(({ length }) => length > 0) ? 0 : -1;
  for (const [i, results] of own.entries()) {
    for (const { id } of results) sides[i]!.delete(id);
    if (results.length > 0) sides[i]!.set(kind, results.at(at)!);
  }
}

function differencesOf(
  { actions, actual, baseline, fork }: Futures,
  lost: readonly NodeId[],
): readonly Difference[] {
  const other = baseline()?.forecast;
  const [mine, theirs] = [
    new Map(resultsOf(actual.forecast, fork)),
    new Map(other && resultsOf(other, fork)),
  ];
  // A request that the workload makes later is not the user's, even if it has the same text.
  const commands = actions.flatMap(({ action }) => (action!.kind === 'command' ? action : []));
  const mayBeUsers = ({ kind, owner, value }: Result): boolean =>
    commands.some(({ node, command }) =>
      kind === 'answered'
        ? owner === node
        : value === command ||
          !actual.forecast.run.branch.moments.some(
            ({ index, action }) =>
              index <= fork.index && action?.kind === 'command' && action.command === value,
          ),
    );
  for (const [id, result] of theirs)
    if (result.isLater && mine.get(id)?.isLater === false && mayBeUsers(mine.get(id)!)) theirs.delete(id);
  for (const kind of ['elected', 'installed'] as const) pairUp(kind, mine, theirs);
  // Later requests differ by their timing, unless only the action makes any.
  const hasRequests =
    other?.run.branch.moments.slice(fork.index + 1).some(({ by }) => by === 'workload') ?? true;
  const groups = new Map<string, Difference>();
  for (const id of new Set([...mine.keys(), ...theirs.keys()])) {
    const [a, b] = [mine.get(id), theirs.get(id)];
    // A node that the action makes correct is compared with what it does as a Byzantine one.
    if (((a ?? b)!.owner ?? '') in latest(actual.forecast.run).world.byzantine) continue;
    const delay = a && b ? timeOf(actual.forecast.run, a) - timeOf(other!.run, b) : 0;
    const isAlike =
      a &&
      b &&
      isSameValue(a.value, b.value) &&
      ((a.kind !== 'elected' && a.kind !== 'installed') || a.epoch === b.epoch);
    const change: Change = !b
      ? 'brought about'
      : !a
        ? 'prevented'
        : !isAlike
          ? 'replaced'
          : Math.abs(delay) > (a.index <= actual.forecast.from ? 0 : roundTripIn(fork.world))
            ? 'shifted'
            : 'none';
    // When a proposer tries again is mere timing. So is when a replica hears of a commit, unless a message to it is held up.
    const isAside =
      (a?.kind === 'applied' || a?.kind === 'joined') &&
      (lost.length > 0 || (delay < 0 && !actions.some(isRepair)));
    if (change === 'shifted' && (a!.kind === 'proposed' || isAside)) continue;
    // An entry that is lost and stored again has two times, so neither can be compared.
    if (change === 'shifted' && (wasHeld(actual.forecast.run, fork, a!) || wasHeld(other!.run, fork, b!)))
      continue;
    // A repair that saves an election also saves its no-op, which nobody misses.
    if (change === 'prevented' && b!.value === 'no-op' && actions.some(isRepair)) continue;
    // A node that stores something else has followed another leader, which is the difference.
    if (change === 'replaced' && isReplicaResult(a!) && !decidesOnce(actual.forecast.run.protocol)) continue;
    if ([a, b].every((one) => one?.isLater ?? !one) && (b !== undefined || hasRequests)) continue;
    const { kind, subject, value, owner } = (a ?? b)!;
    const key = JSON.stringify([
      change,
      kind,
      subject,
      value,
      b?.value,
      owner === undefined || change === 'shifted' ? id : lost.includes(owner),
    ]);
    const group = groups.get(key);
    const joined = (known: readonly Result[] = [], one?: Result): readonly Result[] =>
      known.concat(one ?? []).sort((x, y) => x.index - y.index);
    groups.set(key, {
      change,
      delay,
      actual: joined(group?.actual, a),
      baseline: joined(group?.baseline, b),
    });
  }
  return [...groups.values()];
}

/** A steady workload brings these about all the time. */
const ROUTINE: readonly ResultKind[] = ['committed', 'executed'];

/**
 * A decision, a commit that is lost and a change of leader come first. A leader that steps down and a replica that
 * gets what was `committed` in its absence come next, and what is routine comes last.
 */
function newsRankOf(difference: Difference, regained: readonly NodeId[], committed: number): number {
  const { change } = difference;
  const { kind, owner, positions } = resultsIn(difference)[0]!;
  if (change === 'shifted' || change === 'none') return 2;
  if (owner === undefined && (!ROUTINE.includes(kind) || change === 'prevented')) return 0;
  const catchesUp =
    kind === 'stored' && regained.includes(owner!) && (positions?.[0] ?? Infinity) <= committed;
  return (kind === 'deposed' || kind === 'recovered' || catchesUp) && change === 'brought about' ? 1 : 2;
}

/** A request also shifts whatever else is under way, but the user wants to know what becomes of the request itself. */
function isOwnRequest({ actions, actual }: Futures, { change, actual: [first] }: Difference): boolean {
  const { action } = actions.at(-1) ?? {};
  if (action?.kind !== 'command' || change === 'prevented' || decidesOnce(actual.forecast.run.protocol))
    return false;
  return (
    [first!.value].flat().includes(action.command) && actions.every((one) => one.action!.kind === 'command')
  );
}

/**
 * Among equal news, a result of the cluster comes before one of a node, a node's copy of it comes last, and another result before the same one at another time. After
 * that, one that concerns the affected nodes or the `topic` comes first, and then the earliest. Of entries that are committed together, the last commits the others.
 */
export function compare(futures: Futures, topic: readonly NodeId[] = []): Comparison {
  const { actions, fork, actual, baseline } = futures;
  const { run } = actual.forecast;
  const witness = witnessOf(run, fork);
  const [before, after] = [fork, run.branch.moments[actual.forecast.from]!].map(({ world }) =>
    absentFrom(run, world, witness),
  );
  const isStopped = (id: NodeId): boolean =>
    isActive(nodeOf(fork.world, id)) && !isActive(nodeOf(actions.at(-1)?.world ?? fork.world, id));
  const [had, has] = [fork.world, actions.at(-1)?.world ?? fork.world].map((world) =>
    (reachesIn(run.protocol, world) ?? []).flatMap(({ node, suffices }) => (suffices ? node : [])),
  );
  const lost = after!.filter(
    (id) => !before!.includes(id) || isStopped(id) || (had!.includes(id) && !has!.includes(id)),
  );
  const regained = before!.filter(
    (id) =>
      !after!.includes(id) || actions.some(({ action }) => action!.kind === 'restart' && action.node === id),
  );
  const affected = [
    ...lost,
    ...regained,
    ...actions.flatMap(
      ({ action, message }) => message?.to ?? ('node' in action! ? (action.node ?? []) : []),
    ),
  ];
  const leader = leaderIn(run.protocol, fork.world)?.id;
  const committed = run.protocol.commitment?.log(fork.world, fork.history).through ?? 0;
  const ranked = differencesOf(futures, lost)
    .map((difference) => {
      const results = resultsIn(difference);
      const { kind, owner } = results[0]!;
      const nodes = [...results, ...difference.baseline].flatMap((one) => [
        one.owner,
        one.subject,
        kind === 'elected' ? leader : undefined,
      ]);
      const concerns = (some: readonly NodeId[]): boolean => some.some((id) => nodes.includes(id));
      const time = timeOf(difference.actual.length > 0 ? run : baseline()!.forecast.run, results[0]!);
      const rank = [
        !isOwnRequest(futures, difference),
        newsRankOf(difference, regained, committed),
        difference.change === 'shifted' && owner !== undefined,
        owner !== undefined,
        REPLICA_RESULTS.findIndex((one) => one === kind),
        difference.change === 'shifted',
        !concerns(affected),
        !concerns(topic),
      ];
      return { difference, rank: [...rank.map(Number), time, -(results[0]!.positions?.[0] ?? 0)] };
    })
    .sort((a, b) => a.rank.map((part, i) => part - b.rank[i]!).find(Boolean) ?? 0)
    .map(({ difference }) => difference);
  const isCost = (difference: Difference): boolean =>
    difference.change === 'prevented' && lost.includes(ownersOf(difference)[0]!);
  return {
    ...{ witness, lost, regained },
    effects: ranked.filter((one) => one.change !== 'none' && !isCost(one)),
    costs: ranked.filter(isCost),
    unchanged: ranked.filter(({ change, actual: [first] }) => change === 'none' && !isReplicaResult(first!)),
  };
}
