/** What a future achieves, in terms that do not depend on its timing. */
import { longestTimer } from '../../../simulator/liveness/stall.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import type { Value } from '../../../engine/declarations.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import type { KeyEventKind } from '../../../engine/key-event.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { collectorsOf } from '../../../engine/quorum.ts';
import { type Node, type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { decidesOnce, leaderIn } from '../../lab/workload.ts';
import { choiceIn } from './decided.ts';
import type { IndexedEvent } from './events.ts';
import type { Forecast } from './forecast.ts';
import { lastChange } from './last-change.ts';

/** The key events that are results as they stand. */
const EVENTS = ['chosen', 'deposed', 'recovered', 'suspected', 'trusted', 'excluded'] as const;
/** What ends a client's wait. */
const REPLIES: readonly KeyEventKind[] = ['answered', 'completed', 'refused', 'learned'];

/** How one replica keeps up with the cluster: it stores entries, learns that they are committed, and joins an epoch. */
export const REPLICA_RESULTS = ['stored', 'applied', 'joined'] as const;

export const isReplicaResult = ({ kind }: Result): boolean => REPLICA_RESULTS.some((one) => one === kind);

export type ResultKind =
  | (typeof EVENTS)[number]
  | 'elected'
  | 'installed'
  | 'proposed'
  | 'lost majority'
  | 'committed'
  | 'executed'
  | 'decided'
  | 'answered'
  | (typeof REPLICA_RESULTS)[number];

export interface Result {
  readonly kind: ResultKind;
  /** Results of two futures that have the same id correspond, even if their values differ. */
  readonly id: string;
  readonly index: number;
  /** The node whose result it is. Absent for one of the whole cluster. */
  readonly owner?: NodeId | undefined;
  /** The node that is elected, suspected or excluded. */
  readonly subject?: NodeId | undefined;
  readonly value?: Value;
  readonly epoch?: number | undefined;
  /** In a log. For `stored`, all that the node gets. */
  readonly positions?: readonly number[];
  /** It answers a request that the workload made after the action. The other future need not have had that request. */
  readonly isLater?: boolean;
}

/** What a node holds at a position, even if it has compacted that part of its log. */
export function heldAt(
  { facts, commitment }: Protocol,
  { world, history }: Moment,
  node: Node,
  position: number,
): Value {
  const log = facts.log(node);
  return log && position < log.first
    ? commitment?.log(world, history).at(position)?.value
    : entryAt(log, position)?.value;
}

function resultsOfEvent(
  { run: { protocol, branch } }: Forecast,
  event: IndexedEvent,
  horizon: number,
): readonly Result[] {
  const { kind, index, subject, by, value, epoch, position, count = 1 } = event;
  const { world, history } = branch.moments[index]!;
  const isLater = index > horizon;
  if (kind === 'elected' || kind === 'installed')
    return [
      {
        kind,
        id: JSON.stringify([kind, subject, value, epoch]),
        index,
        subject,
        value: subject ?? value,
        epoch,
      },
    ];
  if (kind === 'proposed' || kind === 'lost majority') {
    const owner = branch.moments[index]!.fired[0]!.node;
    return [{ kind, id: `${kind} ${owner}`, index, owner, value: kind === 'proposed' ? value : undefined }];
  }
  if (kind === 'executed') return [{ kind, id: JSON.stringify([kind, value]), index, value, isLater }];
  if (kind === 'committed')
    return Array.from({ length: position === undefined ? 0 : count }, (_, i) => {
      const at = position! - count + 1 + i;
      const entry = protocol.commitment?.log(world, history).at(at)?.value ?? value;
      return { kind, id: JSON.stringify([kind, entry]), index, value: entry, positions: [at], isLater };
    });
  if (
    REPLIES.includes(kind) &&
    subject !== undefined &&
    nodeOf(world, subject).kind === 'client' &&
    !decidesOnce(protocol)
  )
    return [
      { kind: 'answered', id: `answered ${subject}`, index, owner: subject, value: [kind, value], isLater },
    ];
  const own = EVENTS.find((one) => one === kind);
  if (!own) return [];
  const owner = by ?? (own === 'deposed' || own === 'recovered' ? subject : undefined);
  const id = JSON.stringify([own, subject, by]);
  return [{ kind: own, id, index, owner, subject, value, epoch }];
}

/** A step has one key event, so a change of leader hides a commit that comes with it. */
function withHiddenCommit({ protocol, branch }: Run, event: IndexedEvent): readonly IndexedEvent[] {
  if (event.kind !== 'elected' && event.kind !== 'deposed') return [event];
  const [was = 0, is = 0] = branch.moments
    .slice(event.index - 1, event.index + 1)
    .map(({ world, history }) => protocol.commitment?.log(world, history).through);
  return is > was
    ? [event, { kind: 'committed', index: event.index, position: is, count: is - was }]
    : [event];
}

function decisionsOf({ run }: Forecast, fork: Moment): readonly Result[] {
  const { facts } = run.protocol;
  const { world, index: end } = latest(run);
  return world.nodes.flatMap((node) => {
    const { decision: value } = facts.node(node, world);
    if (value === undefined) return [];
    const { index, fired } = lastChange(run.branch, end, node.id, (earlier, then) =>
      isSameValue(facts.node(earlier, then).decision, value),
    );
    return index > fork.index && fired.length > 0
      ? { kind: 'decided', id: `decided ${node.id}`, index, owner: node.id, value }
      : [];
  });
}

/** The entries that each log gains, among those that exist by moment `horizon`. */
function entriesOf({ run }: Forecast, fork: Moment, horizon: number): readonly Result[] {
  const { protocol, branch } = run;
  const end = latest(run);
  const last = Math.max(
    ...branch.moments[horizon]!.world.nodes.map((node) => protocol.facts.log(node)?.last ?? 0),
  );
  return end.world.nodes.flatMap((node, i) => {
    const was = fork.world.nodes[i]!;
    const positions: number[] = [];
    for (let at = (protocol.facts.log(was)?.committed ?? last) + 1; at <= last; at++) {
      const value = heldAt(protocol, end, node, at);
      if (value !== undefined && !isSameValue(value, heldAt(protocol, fork, was, at))) positions.push(at);
    }
    if (positions.length === 0) return [];
    const value = positions.map((at) => heldAt(protocol, end, node, at));
    const { index } = lastChange(branch, end.index, node.id, (earlier) =>
      positions.every((at, n) => isSameValue(heldAt(protocol, end, earlier, at), value[n])),
    );
    return { kind: 'stored', id: `stored ${node.id}`, index, owner: node.id, value, positions };
  });
}

/** Each replica of a log learns what is committed by moment `horizon`, and settles in the epoch in which the run ends. */
function progressOf({ run }: Forecast, fork: Moment, horizon: number): readonly Result[] {
  const {
    protocol: { facts, commitment },
    branch,
  } = run;
  if (!commitment) return [];
  const end = latest(run);
  const { through, at } = commitment.log(branch.moments[horizon]!.world, branch.moments[horizon]!.history);
  return end.world.nodes.flatMap((node, i) => {
    const { id: owner } = node;
    if (!facts.log(node)) return [];
    const { epoch, leads } = facts.node(node, end.world);
    const reached = (holds: (one: Node, world: World) => boolean): number | undefined =>
      holds(node, end.world) && !holds(fork.world.nodes[i]!, fork.world)
        ? lastChange(branch, end.index, owner, holds).index
        : undefined;
    const applied = reached((one) => facts.log(one)!.committed >= through);
    const joined =
      leads || !node.up
        ? undefined
        : reached(
            (one, world) => facts.node(one, world).epoch === epoch && !facts.node(one, world).isElecting,
          );
    const results: (Result | false)[] = [
      applied !== undefined && {
        kind: 'applied',
        id: `applied ${owner}`,
        index: applied,
        owner,
        value: at(through)?.value,
        positions: [through],
      },
      joined !== undefined &&
        epoch !== undefined &&
        epoch === leaderIn(run.protocol, end.world)?.epoch && {
          kind: 'joined',
          id: `joined ${owner}`,
          index: joined,
          owner,
          value: epoch,
          epoch,
        },
    ];
    return results.filter((result) => result !== false);
  });
}

/** The new value of each voter that keeps no log, such as an acceptor: its last where there is one decision, or else its first. */
function votesOf({ run: { protocol, branch } }: Forecast, fork: Moment, horizon: number): readonly Result[] {
  const collectors = collectorsOf(protocol, fork.world);
  const voters = new Set(collectors.flatMap(({ needs }) => needs.flatMap((need) => need.voters)));
  return [...voters].flatMap((owner) => {
    if (protocol.facts.log(nodeOf(fork.world, owner)) || collectors.some(({ node }) => node === owner))
      return [];
    const voteIn = (world: World): Value => protocol.facts.node(nodeOf(world, owner), world).vote;
    const final = voteIn(branch.moments.at(-1)!.world);
    const step = branch.moments
      .slice(fork.index + 1)
      .find(
        ({ fired, world }) =>
          fired[0]?.node === owner &&
          voteIn(world) !== undefined &&
          (!decidesOnce(protocol) || isSameValue(voteIn(world), final)) &&
          !isSameValue(voteIn(world), voteIn(fork.world)),
      );
    return step
      ? {
          kind: 'stored',
          id: `stored ${owner}`,
          index: step.index,
          owner,
          value: voteIn(step.world),
          isLater: step.index > horizon && !decidesOnce(protocol),
        }
      : [];
  });
}

/** A watcher may suspect and trust in turn, so a suspicion that outlasts every timer is a result of its own. */
function lastingSuspicions({ events, run, isIdle }: Forecast): readonly Result[] {
  const { world } = latest(run);
  return events.flatMap((event) => {
    const { kind, index, subject, by } = event;
    const isLasting =
      kind === 'suspected' &&
      events.findLast((one) => one.by === by && one.subject === subject) === event &&
      (isIdle ||
        world.now - run.branch.moments[index]!.world.now > longestTimer(world) + world.network.latencyMax);
    return isLasting
      ? { kind, id: `suspects ${subject} for good: ${by}`, index, owner: by, subject, value: 'for good' }
      : [];
  });
}

/** By id, in the order of time for each kind. Of a result that is repeated, the first counts. */
export function resultsOf(forecast: Forecast, fork: Moment): ReadonlyMap<string, Result> {
  const { protocol, branch } = forecast.run;
  const horizon =
    (branch.moments.slice(fork.index + 1).find(({ by }) => by === 'workload')?.index ??
      branch.moments.length) - 1;
  const results = new Map<string, Result>();
  const chosen = decidesOnce(protocol) ? choiceIn(forecast.run, fork.index) : undefined;
  // A value may be chosen again in a higher ballot, and a leader that comes later may also go.
  const isNews = ({ kind, value, subject }: IndexedEvent): boolean =>
    kind === 'chosen'
      ? !chosen || !isSameValue(chosen.value, value)
      : kind !== 'deposed' ||
        protocol.facts.node(nodeOf(fork.world, subject!), fork.world).leads ||
        !nodeOf(fork.world, subject!).up;
  for (const result of [
    ...lastingSuspicions(forecast),
    ...forecast.events
      .flatMap((event) => withHiddenCommit(forecast.run, event))
      .filter(isNews)
      .flatMap((event) => resultsOfEvent(forecast, event, horizon)),
    ...(decidesOnce(protocol) ? decisionsOf(forecast, fork) : entriesOf(forecast, fork, horizon)),
    ...votesOf(forecast, fork, horizon),
    ...progressOf(forecast, fork, horizon),
  ])
    if (!results.has(result.id)) results.set(result.id, result);
  return results;
}
