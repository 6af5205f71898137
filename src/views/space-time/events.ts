/** Reads from a moment what both diagrams draw: messages sent and ended, leadership and cut links. */
import type { Protocol } from '../../engine/protocol.ts';
import type { NodeDisplay } from '../../engine/view-model.ts';
import { type Node, type Message, nodeOf, type World } from '../../engine/world.ts';
import type { Moment } from '../../timeline/timeline.ts';

/** How a message ended. `undeliverable`: it reached a crashed node. */
export type MessageEnd = 'delivered' | 'lost' | 'undeliverable';

/** How the moment's message ended, if it did. */
export function endOf({ action, message, world }: Moment): MessageEnd | undefined {
  if (!message) return undefined;
  if (action?.kind === 'lose' || action?.kind === 'drop') return 'lost';
  if (action?.kind !== 'deliver') return undefined;
  return nodeOf(world, message.to).up ? 'delivered' : 'undeliverable';
}

/** The messages that were sent between two consecutive states. */
export function sentBetween(before: World, after: World): readonly Message[] {
  if (after.nodes.every((node, i) => node.sent === before.nodes[i]!.sent)) return [];
  const known = new Set(before.inFlight.map(({ id }) => id));
  return after.inFlight.filter(({ id }) => !known.has(id));
}

/** The epoch that a node leads, as it is displayed. */
export const epochLed = (
  { facts, viewModel }: Pick<Protocol, 'facts' | 'viewModel'>,
  node: Node,
  world: World,
): NodeDisplay['epoch'] =>
  facts.node(node, world).leads ? viewModel.nodeDisplay(node, world).epoch : undefined;

export const hasCuts = ({ cuts }: World): boolean => cuts.some((row) => row !== 0);
