/** The sentences below a figure that say how to inject faults. */
import type { Player } from '../../../playback/player/player.ts';

export const pressVerb = (): string =>
  typeof matchMedia === 'function' && matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click';

/** “Click a server”, in the words of the protocol and for the reader's device. */
export function pressNode(player: Player): string {
  const scenery = player.protocol.lessonScenery ?? player.protocol.viewModel.scenery;
  const kinds = [...player.moment().world.setup.cluster.byKind.keys()].filter((kind) => kind !== 'client');
  const own = kinds.length === 1 ? kinds[0]! : 'node';
  const word =
    scenery === 'camp' || scenery === 'valley' ? 'general' : scenery === 'ticket-office' ? 'machine' : own;
  return `${pressVerb()} ${/^[aeiou]/.test(word) ? 'an' : 'a'} ${word}`;
}

export function dragHint({ protocol: { viewModel } }: Player): string {
  return `Drag across the ${viewModel.scenery === 'camp' ? 'camp' : 'picture'} to partition it.`;
}
