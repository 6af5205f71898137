/** Reads from a state what both diagrams draw: leadership and cut links. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { NodeDisplay } from '../../../engine/view-model.ts';
import type { Node, World } from '../../../engine/world.ts';

/** The epoch that a node leads, as it is displayed. */
export const epochLed = (
  { facts, viewModel }: Pick<Protocol, 'facts' | 'viewModel'>,
  node: Node,
  world: World,
): NodeDisplay['epoch'] =>
  facts.node(node, world).leads ? viewModel.nodeDisplay(node, world).epoch : undefined;

export const hasCuts = ({ cuts }: World): boolean => cuts.some((row) => row !== 0);
