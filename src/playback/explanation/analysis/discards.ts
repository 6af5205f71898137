/** Finds the uncommitted entries that replicas give up because of an action. */
import type { Value } from '../../../engine/declarations.ts';
import { entryAt, isSameEntry, isSameValue, type LogFacts } from '../../../engine/facts.ts';
import { type Node, type NodeId, nodeOf } from '../../../engine/world.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { deletionsIn } from '../../../simulator/timeline/deletions.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { leaderIn } from '../../lab/workload.ts';
import type { Futures } from './futures.ts';
import { heldAt } from './results.ts';

export interface Discard {
  /** The node at moment `heldAt`, when it has all the entries. */
  readonly before: Node;
  readonly heldAt: number;
  readonly entries: readonly { readonly position: number; readonly value: Value }[];
  /** The moment by which the first of them is gone. */
  readonly index: number;
}

/** A node that is out of touch may go on appending after the action, until it learns of a later epoch or loses an entry. */
function lastAppend({ protocol: { facts }, branch }: Run, fork: Moment, id: NodeId): Moment {
  const logAt = ({ world }: Moment): LogFacts | undefined => facts.log(nodeOf(world, id));
  const epochAt = ({ world }: Moment): number | undefined => facts.node(nodeOf(world, id), world).epoch;
  let found = fork;
  for (const moment of branch.moments.slice(fork.index + 1)) {
    const [was, is] = [logAt(found), logAt(moment)];
    if (!was || !is || epochAt(moment) !== epochAt(fork)) break;
    const pending = Array.from({ length: was.last - was.committed }, (_, i) => was.last - i);
    if (!pending.every((at) => isSameValue(entryAt(was, at), entryAt(is, at)))) break;
    if (is.last > was.last) found = moment;
  }
  return found;
}

/** An entry counts if its position is committed with another entry, unless the node already had it and would also lose it without the action. */
export function discardOf({ fork, actual, baseline }: Futures, id: NodeId): Discard | undefined {
  const { run } = actual.forecast;
  const { protocol, branch } = run;
  const fullest = lastAppend(run, fork, id);
  const [before, end] = [nodeOf(fullest.world, id), latest(run)];
  const log = protocol.facts.log(before);
  const other: Run | undefined = baseline()?.forecast.run;
  if (!log || !other || !protocol.commitment || id in end.world.byzantine || end.broken.length > 0)
    return undefined;
  const committed = protocol.commitment.log(end.world, end.history);
  // Where an entry keeps its epoch, the same command in a later one is a client's retry.
  const isRewritten = ({ world }: Moment, position: number): boolean =>
    protocol.commitment!.bySlot !== true &&
    (entryAt(protocol.facts.log(nodeOf(world, id)), position)?.epoch ?? 0) > log.entry(position)!.epoch;
  const holds = (moment: Moment, { position, value }: Discard['entries'][number]): boolean =>
    isSameValue(heldAt(protocol, moment, nodeOf(moment.world, id), position), value) &&
    !isRewritten(moment, position);
  const removalOf = (entry: Discard['entries'][number]): Moment | undefined =>
    branch.moments.slice(fullest.index + 1).find((one) => !holds(one, entry));
  const entries = Array.from({ length: log.last - log.committed }, (_, i) => log.committed + 1 + i)
    .map((position) => ({ position, value: entryAt(log, position)?.value }))
    .filter(
      (entry) =>
        entry.value !== undefined &&
        entry.position <= committed.through &&
        (!holds(fork, entry) || holds(latest(other), entry)) &&
        removalOf(entry) &&
        !isSameEntry(committed.at(entry.position), log.entry(entry.position), protocol.commitment!.bySlot),
    );
  const step = entries[0] && removalOf(entries[0]);
  // What a crash erases is not given up.
  return step && step.fired.length > 0
    ? { before, heldAt: fullest.index, entries, index: step.index }
    : undefined;
}

/** The first entries after moment `since` that a node gives up, and that already contradicted the leader's log at `fork`. */
export function pendingRepair(run: Run, fork: Moment, since: number): Discard | undefined {
  const { protocol, branch } = run;
  const { facts } = protocol;
  const [leader, end] = [leaderIn(protocol, fork.world), latest(run)];
  if (!leader || end.broken.length > 0) return undefined;
  const valueAt = (node: Node, position: number): Value => entryAt(facts.log(node), position)?.value;
  return deletionsIn(facts, branch, since, end.index)
    .flatMap(({ before: holder, indexes, at, isLost }): readonly Discard[] => {
      const before = nodeOf(fork.world, holder.id);
      const entries = indexes
        .map((position) => ({ position, value: valueAt(before, position) }))
        .filter(
          ({ position, value }) => value !== undefined && isSameValue(value, valueAt(holder, position)),
        );
      const led = entries[0] && valueAt(nodeOf(fork.world, leader.id), entries[0].position);
      const isRepair = !isLost && led !== undefined && !isSameValue(led, entries[0]!.value);
      return isRepair && !(holder.id in end.world.byzantine)
        ? [{ before, heldAt: fork.index, entries, index: at }]
        : [];
    })
    .sort((a, b) => a.index - b.index)[0];
}
