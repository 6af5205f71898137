/** Estimates the room that nodes and their texts take, for a figure that cannot be measured. */
import type { EstimatedParts } from '../arrows/at-rest.ts';
import type { NetworkLayout } from './layout.ts';
import type { NetworkScene } from './scene.ts';

/** In px: the timer's ring around a node, the mark above it, and the height of a caption. */
const RING = 6;
const MARK = 22;
const CAPTION_HEIGHT = 32;

export const estimatedParts = (layout: NetworkLayout, { nodeShapes }: NetworkScene): EstimatedParts => ({
  frame: layout,
  nodes: nodeShapes.map(({ at, radius, card }) => ({
    ...at,
    width: card?.width ?? 2 * (radius + RING),
    height: card?.height ?? 2 * (radius + RING),
  })),
  texts: [
    ...[...layout.captions.values()].map(({ at, radius }) => ({
      ...at,
      width: 2 * radius,
      height: CAPTION_HEIGHT,
    })),
    ...nodeShapes
      .filter(({ mark }) => mark)
      .map(({ at, radius }) => ({ x: at.x, y: at.y - radius - MARK / 2, width: MARK, height: MARK })),
  ],
});
