/** What each node is waiting for at a moment. Where the protocol does not say, the run does. */
import type { Protocol } from '../../engine/protocol.ts';
import { type Wait, waitsOf } from '../../engine/waits.ts';
import { type Message, type NodeId, nodeOf } from '../../engine/world.ts';
import type { Branch } from './timeline.ts';

/** A request that some of its receivers have not answered. The run does not tell how many answers are needed. */
export interface OpenRequest extends Pick<Wait, 'node' | 'had' | 'missing'> {
  /** Its message type. */
  readonly request: string;
}

/** How many moments back a request is sought. */
const LOOKBACK = 5000;

/** The last messages that the node sent other than in reply. */
function openRequestOf({ moments }: Branch, index: number, node: NodeId): OpenRequest | undefined {
  const heardFrom = new Set<NodeId>();
  for (let at = index; at > Math.max(0, index - LOOKBACK); at--) {
    const { world, action, message, fired } = moments[at]!;
    if (action!.kind === 'again' || !nodeOf(world, node).up) return undefined;
    const isDelivery = action!.kind === 'deliver' && message!.to === node;
    if (fired[0]?.node === node) {
      const old = new Set(moments[at - 1]!.world.inFlight.map(({ id }) => id));
      const sent: readonly Message[] = world.inFlight.filter(({ id }) => !old.has(id));
      const request = sent.find(({ to }) => to !== message?.from)?.body.type;
      if (request !== undefined) {
        const asked = world.setup.cluster.ids.filter((id) =>
          sent.some(({ to, body }) => to === id && body.type === request),
        );
        const missing = asked.filter((id) => !heardFrom.has(id));
        const had = asked.filter((id) => heardFrom.has(id));
        return missing.length > 0 ? { node, request, had, missing } : undefined;
      }
    }
    if (isDelivery) heardFrom.add(message!.from);
  }
  return undefined;
}

/** In cluster order. */
export function waitsAt(protocol: Protocol, branch: Branch, index: number): readonly (Wait | OpenRequest)[] {
  const { world } = branch.moments[index]!;
  const waiting = protocol.waiting?.(world) ?? [];
  return world.nodes.flatMap((node): readonly (Wait | OpenRequest)[] => {
    const waits = waitsOf(protocol, world, node.id);
    if (waits.length > 0 || !(waiting.includes(node.id) || protocol.facts.node(node, world).isElecting))
      return waits;
    const request = openRequestOf(branch, index, node.id);
    return request ? [request] : [];
  });
}
