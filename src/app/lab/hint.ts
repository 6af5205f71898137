/** The line under the lab's figure, which says how to inject faults. */
import type { Protocol } from '../../engine/protocol.ts';
import type { World } from '../../engine/world.ts';

/** What the protocol's nodes are called, with the article. */
function nodeWord({ viewModel }: Protocol, world: World): string {
  if (viewModel.scenery === 'camp') return 'a general';
  if (viewModel.scenery === 'theatre') return 'a machine';
  const kinds = [...new Set(world.nodes.map(({ kind }) => kind))].filter((kind) => kind !== 'client');
  const word = kinds.length === 1 ? kinds[0]! : 'node';
  return `${/^[aeiou]/.test(word) ? 'an' : 'a'} ${word}`;
}

export function hintOf(protocol: Protocol, world: World, isTouch: boolean): string {
  const { scenery } = protocol.viewModel;
  const press = `${isTouch ? 'Tap' : 'Click'} ${nodeWord(protocol, world)} to ${scenery === 'camp' ? 'make it a traitor or ' : ''}crash it.`;
  // The theater and the post office draw no links to cut.
  if (scenery === 'theatre' || scenery === 'post') return press;
  return `${press} Drag across the ${scenery === 'camp' ? 'camp' : 'network'} to partition it.`;
}
