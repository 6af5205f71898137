/** What makes a node recognizable in any picture: its color, its outline and its mark. */
import { isPaused } from '../../../engine/node-faults.ts';
import type { NodeDisplay, ViewModel } from '../../../engine/view-model.ts';
import type { Node, World } from '../../../engine/world.ts';
import { type Hue, hueOfEpoch, hueOfTone } from '../drawing/epoch.ts';

export interface NodeAppearance {
  readonly hue: Hue;
  /** Has no epoch, and so a neutral color. */
  readonly isPlain: boolean;
  readonly up: boolean;
  readonly isPaused: boolean;
  readonly isClient: boolean;
  readonly mark: NodeDisplay['mark'];
  /** A Byzantine leader has a crown as well as its dagger. */
  readonly isFaultyLeader: boolean;
}

export function appearanceOf(
  node: Node,
  display: NodeDisplay,
  world: World,
  viewModel: ViewModel,
): NodeAppearance {
  const isLiar = node.up && world.byzantine[node.id] !== undefined;
  const isClient = display.mark === 'client';
  const tone = isClient ? 'gold' : display.tone;
  return {
    hue: tone ? hueOfTone(tone) : hueOfEpoch(display.epoch, viewModel.firstEpoch),
    isPlain: node.up && display.epoch?.hue === 0,
    up: node.up,
    isPaused: isPaused(node),
    isClient,
    mark: isLiar ? 'mask' : node.up || isClient ? display.mark : 'none',
    isFaultyLeader: isLiar && display.mark === 'crown',
  };
}

/** The classes of the element around a `.node-face`. */
export function appearanceClasses(appearance: NodeAppearance): string {
  const names = [`node-${appearance.mark}`];
  if (appearance.isClient) names.push('node-square');
  if (!appearance.up) names.push('node-down');
  if (appearance.isPaused) names.push('node-paused');
  if (appearance.isPlain) names.push('node-plain');
  return names.join(' ');
}
