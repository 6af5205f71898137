/** The room in the network's two upper corners, where it names its messages and its marks. Lengths are in px. */
import type { Footprint } from '../../shared/arrows/placement.ts';
import type { NetworkLayout } from './layout.ts';
import type { NodeShape } from './node-shape.ts';

const HEIGHT = 19;
/** The height of a mark above a node, and half its width. */
const MARK = 28;

/** The left and the right one. Each ends before the first node that reaches into it. */
export function cornersOf(
  { places, width }: NetworkLayout,
  nodes: readonly NodeShape[],
): readonly [Footprint, Footprint] {
  let [left, right] = [width / 2, width / 2];
  const keepOff = (x: number, half: number): void => {
    left = Math.min(left, x - half);
    right = Math.min(right, width - x - half);
  };
  for (const [id, { at, radius, card, holdings }] of places) {
    if (holdings && holdings.y - holdings.height / 2 < HEIGHT - 4) keepOff(holdings.x, holdings.width / 2);
    const top = at.y - radius;
    const hasMark = nodes.some((node) => node.id === id && node.mark !== 'none' && node.mark !== 'client');
    if (top - (hasMark ? MARK : 0) >= HEIGHT) continue;
    const half = top > HEIGHT ? MARK : (card ? card.width / 2 : radius) + MARK / 2;
    keepOff(at.x, half);
  }
  const y = HEIGHT / 2;
  return [
    { x: left / 2, y, width: left, height: HEIGHT },
    { x: width - right / 2, y, width: right, height: HEIGHT },
  ];
}
