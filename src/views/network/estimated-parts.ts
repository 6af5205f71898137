/** Estimates the room that nodes and their texts take, for a figure that cannot be measured. */
import type { EstimatedParts } from '../arrows/at-rest.ts';
import type { Footprint } from '../arrows/placement.ts';
import { textWidth } from '../text-width.ts';
import type { NetworkLayout } from './layout.ts';
import type { NodeShape } from './node-shape.ts';
import type { NetworkScene } from './scene.ts';

/** In px: the timer's ring around a node, the mark above it, and the height of a caption. */
const RING = 6;
const MARK = 22;
const CAPTION_HEIGHT = 32;
/** From a node's edge to its caption. */
const GAP = 16;

function captionOf({
  at,
  radius,
  card,
  caption,
  role,
  badge,
  thought,
  room,
}: NodeShape): readonly Footprint[] {
  if (caption === 'none') return [];
  const width =
    thought && room
      ? room
      : Math.max(textWidth(role, 'sans-capitals', 12, 0.1), textWidth(badge, 'serif', 13));
  const height = (thought ? 2 : 1) * CAPTION_HEIGHT;
  if (caption === 'below') return [{ x: at.x, y: at.y + radius + GAP + height / 2, width, height }];
  const aside = (card ? card.width / 2 : radius) + GAP + width / 2;
  return [
    {
      x: at.x + (caption === 'left' ? -aside : aside),
      y: at.y - (caption === 'above-right' ? (height + GAP) / 2 : 0),
      width,
      height,
    },
  ];
}

export const estimatedParts = (layout: NetworkLayout, { nodeShapes }: NetworkScene): EstimatedParts => ({
  frame: layout,
  nodes: nodeShapes.map(({ at, radius, card }) => ({
    ...at,
    width: card?.width ?? 2 * (radius + RING),
    height: card?.height ?? 2 * (radius + RING),
  })),
  texts: [
    ...nodeShapes.flatMap(captionOf),
    ...nodeShapes
      .filter(({ mark }) => mark !== 'none' && mark !== 'client')
      .map(({ at, radius }) => ({ x: at.x, y: at.y - radius - MARK / 2, width: MARK, height: MARK })),
  ],
});
