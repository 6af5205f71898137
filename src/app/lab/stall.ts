/** Explains why a cluster makes no progress. */
import { isPaused } from '../../engine/node-faults.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { listInWords, plural } from '../../engine/words.ts';
import { isCut, type NodeId, nodeOf, type World } from '../../engine/world.ts';
import { quorumNeedOf } from '../../protocols/quorum-needs.ts';

const are = (ids: readonly NodeId[], what: string): string =>
  `${listInWords(ids)} ${ids.length === 1 ? 'is' : 'are'} ${what}`;

/** Names a leader or candidate that cannot reach a quorum or, if no node can, the one that comes closest. */
export function missingQuorum({ facts }: Protocol, world: World): string | undefined {
  if (world.network.loss === 1) return 'The network loses every message.';
  const need = quorumNeedOf(world);
  if (!need) return undefined;
  const { collectors, voters, needed, noun, isBroadcast } = need;
  const obstacle = (collector: NodeId, voter: NodeId): string | undefined => {
    const node = nodeOf(world, voter);
    if (!node.up) return 'down';
    if (isPaused(node)) return 'paused';
    if (facts.node(node, world).role === 'recovering') return 'recovering';
    if (world.byzantine[voter] === 'stays silent') return 'silent';
    const isUnreachable = isCut(world, voter, collector) || (!isBroadcast && isCut(world, collector, voter));
    return voter !== collector && isUnreachable ? 'cut off from it' : undefined;
  };
  const reach = (id: NodeId): number => voters.filter((voter) => !obstacle(id, voter)).length;
  const able = collectors.filter((id) => !obstacle(id, id)).sort((a, b) => reach(b) - reach(a));
  if (able.length === 0) return collectors.map((id) => `${are([id], obstacle(id, id)!)}.`).join(' ');
  const short = able.filter((id) => reach(id) < needed);
  const isGeneral = short.length === able.length;
  const firstThat = (is: 'leads' | 'isElecting'): NodeId | undefined =>
    short.find((id) => facts.node(nodeOf(world, id), world)[is]);
  const leader = firstThat('leads');
  const id = leader ?? firstThat('isElecting') ?? (isGeneral ? short[0] : undefined);
  if (id === undefined) return undefined;
  const reasons = [...new Set(voters.flatMap((voter) => obstacle(id, voter) ?? []))].map((reason) =>
    are(
      voters.filter((voter) => obstacle(id, voter) === reason),
      reason,
    ),
  );
  const what = leader && noun === 'vote' ? `${plural(needed, 'server')} to commit` : plural(needed, noun);
  const itself = voters.includes(id) ? ', counting itself' : '';
  const others = isGeneral && able.length > 1 ? ' No other node can reach a quorum either.' : '';
  return `${id} needs ${what} and can reach ${reach(id)}${itself}: ${reasons.join('; ')}.${others}`;
}

/** Whether some timer would fire if timers were not paused. */
export const hasPausedTimers = ({ held, nodes }: World): boolean =>
  held && nodes.some(({ timers }) => Object.keys(timers).length > 0);

/** What else can be said about a cluster in which no key event is coming up. */
export function quietReason(protocol: Protocol, world: World): string {
  if (hasPausedTimers(world)) return 'Timers are paused, so no node times out.';
  const waiting = protocol.waiting?.(world);
  if (!waiting) return '';
  if (waiting.length === 0) return 'No request is outstanding.';
  const down = world.nodes.filter(({ up }) => !up).map(({ id }) => id);
  const paused = world.nodes.filter(isPaused).map(({ id }) => id);
  const id = waiting[0]!;
  const cutOff = world.setup.cluster.ids.filter(
    (other) => isCut(world, id, other) || isCut(world, other, id),
  );
  return [
    `${are(waiting, 'still waiting')}.`,
    ...(down.length > 0 ? [`${are(down, 'down')}.`] : []),
    ...(paused.length > 0 ? [`${are(paused, 'paused')}.`] : []),
    ...(cutOff.length > 0 ? [`${id} is cut off from ${listInWords(cutOff)}.`] : []),
  ].join(' ');
}
