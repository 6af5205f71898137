/** Continues a run out of sight until it has settled, to learn what an action leads to. */
import { obstacleAt, reachesIn, lacksQuorum, isStranded } from '../../../simulator/liveness/reach.ts';
import { longestTimer } from '../../../simulator/liveness/stall.ts';
import { timeScale } from '../../../simulator/liveness/time-scale.ts';
import { act, forkRun, latest, type Run, tick, type Workload } from '../../../simulator/drivers/run.ts';
import type { Action } from '../../../engine/action.ts';
import { isSameValue, keepsLogs } from '../../../engine/facts.ts';
import type { KeyEventKind } from '../../../engine/key-event.ts';
import { isActive } from '../../../engine/node-faults.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { freshCommand, requestsIn } from '../../lab/commands.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { hasDecided } from './decided.ts';
import { type IndexedEvent, keyEventAt } from './events.ts';

/** In units of the longest timeout: the calm after which a run has settled, the wait without a quorum, and any other wait. A detector that looks back over a whole period needs two to notice a crash. */
const [CALM, HOPELESS, PATIENCE] = [2.25, 2.5, 16];
/** Synchronous rounds end by themselves, so they may take longer. */
const [MOST_EVENTS, MOST_IN_ROUNDS] = [1200, 10_000];
/** After this many elections, a run is not expected to settle. */
export const RESTLESS = 5;
/** The costlier tests are made after this many events. */
const CHECK_EVERY = 8;

/** The key events that a steady workload does not repeat. */
export const TURNING_POINTS: readonly KeyEventKind[] = [
  'elected',
  'deposed',
  'chosen',
  'decided',
  'aborted',
  'learned',
  'recovered',
  'caught up',
  'installed',
  'deleted',
  'suspected',
  'trusted',
  'excluded',
  'lost majority',
  'blocked',
];

export type CommandAction = Extract<Action, { readonly kind: 'command' }>;

export interface Forecast {
  /** The run up to moment `from`, and its continuation. */
  readonly run: Run;
  readonly from: number;
  readonly events: readonly IndexedEvent[];
  /** The working, correct nodes that did not get their result. */
  readonly unserved: readonly NodeId[];
  /** Every request was served, and any election ended. */
  readonly isLive: boolean;
  /** No message is under way, and no timer will fire. */
  readonly isIdle: boolean;
  /** It ends at the limit on events, perhaps before a timeout that matters. */
  readonly isCutShort: boolean;
  /** Some wait ended, or some result was reached. */
  readonly isFruitful: boolean;
  /** A request was both made and served in the continuation. */
  readonly isTested: boolean;
  /** The request with which Parley tested an idle cluster, at moment `from`. It is not part of the user's run. */
  readonly probe?: CommandAction;
}

export const waitingIn = (protocol: Protocol, world: World): readonly NodeId[] =>
  (protocol.waiting?.(world) ?? []).filter((id) => isActive(nodeOf(world, id)) && !(id in world.byzantine));

export const isAbort = ({ fired }: Moment): boolean =>
  fired.some(({ notes }) => notes.some(({ what }) => what === 'aborted'));

function isLeaderless(protocol: Protocol, world: World): boolean {
  if (
    decidesOnce(protocol) ||
    !world.nodes.some(
      (node) =>
        isActive(node) && !(node.id in world.byzantine) && protocol.facts.node(node, world).isElecting,
    )
  )
    return false;
  return (
    reachesIn(protocol, world)?.every(({ leads, suffices }) => !leads || !suffices) ??
    !leaderIn(protocol, world)
  );
}

/** None of the nodes that have a quorum is in an election. */
const isQuorumAtRest = (protocol: Protocol, world: World): boolean =>
  reachesIn(protocol, world)?.every(({ suffices, isElecting }) => !suffices || !isElecting) ?? false;

interface Continuation {
  /** Appends the next moment, if there is one. */
  readonly step: () => Moment | undefined;
  readonly calm: number;
  /** It lasts at least one timeout beyond this virtual time. */
  readonly beyond?: number | undefined;
  readonly isProbe?: true;
  /** Who waits besides those that the protocol names. */
  readonly alsoWaiting?: (world: World) => readonly NodeId[];
}

function continued(run: Run, { step, calm, beyond, isProbe, alsoWaiting }: Continuation): Forecast {
  const { protocol } = run;
  const first = latest(run);
  const waiters = (world: World): readonly NodeId[] => [
    ...waitingIn(protocol, world),
    ...(alsoWaiting?.(world) ?? []),
  ];
  const unit = Math.max(
    timeScale(protocol, first.world),
    longestTimer(first.world),
    ...Object.values(first.world.network.slow ?? {}),
  );
  const limit = first.index + (protocol.inRounds ? MOST_IN_ROUNDS : MOST_EVENTS);
  const events: IndexedEvent[] = [];
  /** Whether each open wait began in the continuation. A node that has been served such a one is owed nothing more. */
  const open = new Map(waiters(first.world).map((id) => [id, false]));
  const [served, aborted] = [new Set<NodeId>(), new Set<NodeId>()];
  const unserved = (): readonly NodeId[] =>
    [...new Set([...open.keys(), ...aborted])].filter((id) => !served.has(id));
  let turnedAt = first.world.now;
  let [isFruitful, hasReply] = [false, false];
  const isOver = ({ world }: Moment): boolean => {
    const units = (world.now - turnedAt) / unit;
    if (!decidesOnce(protocol) && events.filter(({ kind }) => kind === 'elected').length >= RESTLESS)
      return true;
    if (protocol.inRounds || units < calm || world.now - unit < (beyond ?? -Infinity)) return false;
    const [owed, hasLeader] = [unserved(), !isLeaderless(protocol, world)];
    if (!decidesOnce(protocol) && lacksQuorum(protocol, world)) return units > HOPELESS;
    if ((owed.length === 0 && hasLeader) || units > PATIENCE) return true;
    return (
      units > HOPELESS &&
      (lacksQuorum(protocol, world) ||
        ((hasLeader || served.size > 0 || isQuorumAtRest(protocol, world)) &&
          owed.every((id) => isStranded(protocol, world, id))))
    );
  };

  let moment = step();
  for (; moment; moment = step()) {
    const { index, world, fired } = moment;
    if (fired.length > 0) {
      const key = keyEventAt(run, index);
      if (key) events.push(key);
      if (key && TURNING_POINTS.includes(key.kind)) turnedAt = world.now;
      if (
        key &&
        (key.kind === 'committed' ||
          key.kind === 'executed' ||
          (!protocol.waiting && TURNING_POINTS.includes(key.kind)))
      )
        isFruitful = true;
      const waiting = waiters(world);
      for (const [id, isFresh] of open) {
        if (waiting.includes(id)) continue;
        open.delete(id);
        isFruitful = true;
        if (key?.kind === 'completed' && isAbort(moment)) {
          // An operation that an earlier fault made give up says nothing about the next one.
          if (
            isFresh ||
            isProbe ||
            reachesIn(protocol, world)?.some(({ node, suffices }) => node === id && !suffices)
          )
            aborted.add(id);
        } else if (nodeOf(world, id).kind === 'client') {
          hasReply = true;
          if (isFresh) served.add(id);
        }
      }
      for (const id of waiting) if (!open.has(id)) open.set(id, true);
    }
    // While clients get replies, a request that the limit cuts short must not pass for a stall.
    const isCutOff = index >= limit && (index >= limit + MOST_EVENTS || !hasReply || unserved().length === 0);
    if (isCutOff || ((index - first.index) % CHECK_EVERY === 0 && isOver(moment))) break;
  }
  const { world } = latest(run);
  // Where only requests start the timers, an election may rest until the next one.
  const isElecting = (moment !== undefined || world.held) && isLeaderless(protocol, world);
  const isLive =
    unserved().length === 0 && !isElecting && (decidesOnce(protocol) || !lacksQuorum(protocol, world));
  return {
    run,
    from: first.index,
    events,
    unserved: unserved(),
    isLive,
    isIdle: !moment,
    isCutShort: moment !== undefined && moment.index >= limit,
    isFruitful,
    isTested: served.size > 0,
  };
}

/** What follows moment `from` if the user does nothing more. As far as the run has recorded that, it is not simulated again. */
export function forecastOf(
  recorded: Run,
  from: number,
  workload?: Workload,
  { calm = CALM, beyond }: Partial<Pick<Continuation, 'calm' | 'beyond'>> = {},
): Forecast {
  const run = forkRun(recorded, from, recorded.branch.id);
  const step = (): Moment | undefined => {
    const last = latest(run);
    const [same, next] = [recorded.branch.moments[last.index], recorded.branch.moments[last.index + 1]];
    if (same !== last || !next || next.by === 'user') return tick(run, Infinity, workload);
    (run.branch.moments as Moment[]).push(next);
    return next;
  };
  return continued(run, { step, calm, beyond });
}

/** New requests that could be made now, the most promising first. */
export function probesOf(run: Run, world: World): readonly CommandAction[] {
  const { protocol } = run;
  const requesters = requestsIn(protocol, world).map(({ node }) => node);
  const clients = requesters.filter((id) => nodeOf(world, id).kind === 'client');
  const leader = keepsLogs(protocol.facts, world) ? leaderIn(protocol, world)?.id : undefined;
  const takesCommands = (id: NodeId): boolean =>
    Object.values(protocol.kinds[nodeOf(world, id).kind]!.rules).some(
      ({ stimulus }) => stimulus.on === 'command',
    );
  return [...new Set(clients.length > 0 ? clients : leader === undefined ? requesters : [leader])]
    .filter((id) => takesCommands(id) && !obstacleAt(protocol, world, id) && !(id in world.byzantine))
    .sort((a, b) => Number(isStranded(protocol, world, a)) - Number(isStranded(protocol, world, b)))
    .flatMap((node): readonly CommandAction[] => {
      const command = freshCommand(run, world, node);
      return command === undefined ? [] : [{ kind: 'command', node, command }];
    });
}

/** A cluster that nobody asks for anything looks healthy, so this makes a request. It is undefined if none is needed or possible. One that `preferred` has made in the other future is always needed. */
export function probed(
  { run: settled, isLive, isTested }: Forecast,
  preferred?: NodeId,
): Forecast | undefined {
  const { protocol } = settled;
  const { world, index } = latest(settled);
  if ((preferred === undefined && (!isLive || isTested)) || hasDecided(settled)) return undefined;
  const probes = probesOf(settled, world);
  const probe = probes.find(({ node }) => node === preferred) ?? probes[0];
  if (!probe) return undefined;
  const run = forkRun(settled, index, settled.branch.id);
  const target = nodeOf(act(run, probe).world, probe.node);
  const last = protocol.facts.node(target, world).leads ? (protocol.facts.log(target)?.last ?? 0) : 0;
  const isAppended = last > (protocol.facts.log(nodeOf(world, probe.node))?.last ?? 0);
  if (!protocol.waiting && !isAppended) return undefined;
  // A command that is given to the leader has no client to wait for it.
  const isCommittedAt = (node: Node): boolean => {
    const log = protocol.facts.log(node);
    return (
      log !== undefined &&
      log.committed >= last &&
      (log.first > last ||
        isSameValue(log.entry(last)?.value, protocol.facts.log(target)!.entry(last)?.value))
    );
  };
  const alsoWaiting = ({ nodes }: World): readonly NodeId[] =>
    last === 0 || nodes.some(isCommittedAt) ? [] : [probe.node];
  return { ...continued(run, { step: () => tick(run), calm: 0, isProbe: true, alsoWaiting }), probe };
}
