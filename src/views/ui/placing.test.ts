import { expect, it } from 'vitest';
import { placeClear } from './placing.ts';

const box = { width: 100, height: 80 };
const room = { width: 600, height: 400 };
const anchorAt = (left: number, top: number) => ({ left, top, right: left + 40, bottom: top + 40 });

it('goes to the right of its anchor, unless it would cover something there', () => {
  const anchor = anchorAt(280, 180);
  expect(placeClear(anchor, box, room, []).left).toBeGreaterThan(anchor.right);
  const wall = { left: 330, right: 600, top: 0, bottom: 400 };
  expect(placeClear(anchor, box, room, [wall]).left + box.width).toBeLessThan(anchor.left);
});

it('stays in the window, and covers anything else before its anchor', () => {
  const anchor = anchorAt(555, 355);
  const { left, top } = placeClear(anchor, box, room, [{ left: 0, right: 555, top: 0, bottom: 400 }]);
  expect(Math.min(room.width - left - box.width, room.height - top - box.height)).toBeGreaterThan(0);
  expect(left + box.width <= anchor.left || top + box.height <= anchor.top).toBe(true);
});
