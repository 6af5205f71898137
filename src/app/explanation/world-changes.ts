/** What a what-if has changed since the moment at which the reader acted, as far as a picture's words depend on it. */
import { traitsOf } from '../../engine/action.ts';
import { sameContent } from '../../engine/fingerprint.ts';
import { isActive } from '../../engine/node-faults.ts';
import { isCut, type Node, type NodeId, type World } from '../../engine/world.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { endOf } from '../../simulator/timeline/messages.ts';

export interface WorldChanges {
  /** The nodes that are drawn differently, have another fault or other links, or whose message in flight was lost. */
  readonly nodes: ReadonlySet<NodeId>;
  /** A log, the state of a running node or a rule has changed, so a count or a comparison of nodes may be out of date. */
  readonly hasMovedOn: boolean;
  /** More has happened than faults that only stop something. */
  readonly hasEvents: boolean;
}

/** A link has two ends. Its change counts for the one with more changed links, so that isolating a node concerns that node alone. */
function relinked(before: World, after: World): readonly NodeId[] {
  const { ids } = after.setup.cluster;
  const differs = (from: NodeId, to: NodeId): boolean => isCut(before, from, to) !== isCut(after, from, to);
  const peersOf = (id: NodeId): readonly NodeId[] =>
    ids.filter((other) => differs(id, other) || differs(other, id));
  return ids.filter((id) => peersOf(id).some((other) => peersOf(other).length <= peersOf(id).length));
}

export function worldChanges({ protocol, branch }: Run, from: number, to: number): WorldChanges {
  const { facts, viewModel } = protocol;
  const [before, after] = [branch.moments[from]!.world, branch.moments[to]!.world];
  const since = branch.moments.slice(from + 1, to + 1);
  const entriesOf = (node: Node): unknown => {
    const log = facts.log(node);
    if (!log) return null;
    return Array.from({ length: log.last - log.first + 1 }, (_, i) => {
      const entry = log.entry(log.first + i);
      return entry ? [log.first + i, entry.epoch, entry.value] : null;
    });
  };
  const stateOf = (node: Node, world: World): unknown => {
    const { card, badge, tag, result, received } = viewModel.nodeDisplay(node, world);
    return [facts.node(node, world), facts.log(node)?.committed, card, badge, tag, result, received];
  };
  const pairs = after.nodes.map((node, i) => [before.nodes[i]!, node] as const);
  const advanced = pairs.filter(
    ([was, is]) =>
      !sameContent(entriesOf(was), entriesOf(is)) ||
      (isActive(was) && isActive(is) && !sameContent(stateOf(was, before), stateOf(is, after))),
  );
  const faulted = pairs.filter(
    ([was, is]) =>
      was.up !== is.up ||
      !sameContent(was.faults, is.faults) ||
      before.byzantine[is.id] !== after.byzantine[is.id],
  );
  const lost = before.inFlight.filter(
    (message) =>
      message.lost === '' && since.some((one) => one.message?.id === message.id && endOf(one) === 'lost'),
  );
  return {
    nodes: new Set([
      ...[...advanced, ...faulted].map(([{ id }]) => id),
      ...relinked(before, after),
      ...lost.flatMap((message) => [message.from, message.to]),
    ]),
    hasMovedOn: advanced.length > 0 || !sameContent(before.off, after.off),
    hasEvents: since.some(({ action }) => !traitsOf(action!).onlyStops),
  };
}
