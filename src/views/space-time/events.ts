/** Reads from a moment what both diagrams draw: messages sent and ended, leadership and cut links. */
import type { NodeDisplay } from '../../engine/view-model.ts';
import { type Message, nodeOf, type World } from '../../engine/world.ts';
import type { Moment } from '../../timeline/timeline.ts';

/** How a message ended. `unheard`: it reached a crashed node. */
export type MessageEnd = 'delivered' | 'lost' | 'unheard';

/** How the moment's message ended, if it did. */
export function endOf({ action, message, world }: Moment): MessageEnd | undefined {
  if (!message) return undefined;
  if (action?.kind === 'lose' || action?.kind === 'drop') return 'lost';
  if (action?.kind !== 'deliver') return undefined;
  return nodeOf(world, message.to).up ? 'delivered' : 'unheard';
}

/** The messages that were sent between two consecutive states. */
export function sentBetween(before: World, after: World): readonly Message[] {
  if (after.nodes.every((node, i) => node.sent === before.nodes[i]!.sent)) return [];
  const known = new Set(before.inFlight.map(({ id }) => id));
  return after.inFlight.filter(({ id }) => !known.has(id));
}

/** The epoch that a running node leads. */
export const epochLed = (display: NodeDisplay | undefined): NodeDisplay['epoch'] =>
  display?.mark === 'crown' ? display.epoch : undefined;

export const hasCuts = ({ cuts }: World): boolean => cuts.some((row) => row !== 0);
