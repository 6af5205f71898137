/** Estimates the room that nodes and their texts take, for a figure that cannot be measured. Lengths are those of view.css, in px. */
import type { PartFootprints } from '../../shared/arrows/arrangement.ts';
import type { Footprint } from '../../shared/arrows/placement.ts';
import { textWidth, wrappedText } from '../../shared/drawing/text-width.ts';
import type { NetworkLayout } from './layout.ts';
import { type LoopShape, wordsRoom } from './loop-shape.ts';
import type { NodeShape } from './node-shape.ts';
import { bordersOf } from './outline-borders.ts';
import type { NetworkScene } from './scene.ts';

/** The timer's ring around a node, the distance from its edge to its caption, and the usual limit of a caption's width. */
const [RING, GAP, CAPTION] = [4, 15, 150];

const halfWidth = ({ card, radius }: NodeShape): number => (card ? card.width / 2 : radius);
const halfHeight = ({ card, radius }: NodeShape): number => (card ? card.height / 2 : radius);

function captionOf(node: NodeShape): readonly Footprint[] {
  const { at, caption, room = CAPTION } = node;
  if (caption === 'none') return [];
  const role = wrappedText(node.role, room, (line) => textWidth(line, 'sans-capitals', 12, 0.1));
  const badge = wrappedText(node.badge, room, (line) => textWidth(line, 'serif', 13));
  const thought = wrappedText(node.thought, room, (line) => textWidth(`“${line}”`, 'serif', 15));
  const width = Math.max(role.width, badge.width, thought.width) + 6;
  const height = 16 * (role.lines + badge.lines) + 19 * thought.lines;
  if (caption === 'below') return [{ x: at.x, y: at.y + halfHeight(node) + GAP + height / 2, width, height }];
  const aside = halfWidth(node) + GAP + width / 2;
  const y = at.y - (caption === 'above-right' ? (height + GAP) / 2 : 0);
  return [{ x: at.x + (caption === 'left' ? -aside : aside), y, width, height }];
}

function markOf(node: NodeShape, { low }: NetworkLayout): readonly Footprint[] {
  const { at, mark, card, radius, isFaultyLeader } = node;
  if (mark === 'none' || mark === 'client' || (low && card)) return [];
  const [width, height] = [isFaultyLeader ? 52 : 32, mark === 'crown' ? 18 : 24];
  return low
    ? [{ x: at.x - radius, y: at.y - 0.75 * radius - 8, width: 0.7 * width, height: 0.7 * height }]
    : [{ x: at.x, y: at.y - halfHeight(node) - 9 - height / 2, width, height }];
}

function tagOf(node: NodeShape): readonly Footprint[] {
  const { at, card, up, caption, role } = node;
  const text = card && !up && caption === 'none' ? role.toUpperCase() : (node.fault ?? node.tag);
  return text
    ? [
        {
          x: at.x,
          y: at.y + halfHeight(node) + 5,
          width: textWidth(text, 'sans-measured', 12) + 10,
          height: 16,
        },
      ]
    : [];
}

/** The font size of a quorum's label, and what its padding and borders add. */
const LABELS = {
  written: { size: 13, across: 8, down: 0 },
  tight: { size: 12, across: 16, down: 8 },
  usual: { size: 15, across: 36, down: 12 },
};

function labelOf(loop: LoopShape, layout: NetworkLayout): Footprint {
  const { written, wordsAt, decides, says } = loop;
  const { size, across, down } = LABELS[written ? 'written' : layout.tight ? 'tight' : 'usual'];
  // The semibold serif is about as wide as the sans-serif.
  const text = wrappedText(decides ? `✓ ${says}` : says, wordsRoom(loop, layout) - across, (line) =>
    textWidth(line, 'sans-measured', size),
  );
  const [width, height] = [Math.ceil(text.width + across), Math.ceil(1.3 * size * text.lines + down)];
  const side = written === 'start' ? 1 : written === 'end' ? -1 : 0;
  return {
    x: Math.round(wordsAt.x + (written ? (side * width - across) / 2 : 0)),
    y: Math.round(wordsAt.y + (written ? height / 2 : 0)),
    width,
    height,
  };
}

/** The movable parts are the labels of the quorums. */
export const estimatedParts = (
  layout: NetworkLayout,
  { nodeShapes, loops }: NetworkScene,
): PartFootprints => ({
  frame: layout,
  nodes: nodeShapes.map(({ at, radius, card }) => ({
    ...at,
    width: card?.width ?? 2 * (radius + RING),
    height: card?.height ?? 2 * (radius + RING),
  })),
  texts: nodeShapes.flatMap((node) => [...captionOf(node), ...markOf(node, layout), ...tagOf(node)]),
  movable: layout.small
    ? []
    : loops.map((loop) => ({ ...labelOf(loop, layout), key: loop.key, isOptional: true })),
  spared: loops.flatMap(({ path, members, written }) =>
    written ? [] : bordersOf(path, nodeShapes, ({ id }) => members.includes(id)),
  ),
});
