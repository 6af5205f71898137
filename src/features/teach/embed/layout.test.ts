import { expect, it } from 'vitest';
import { layOut, preferredHeight, presentationZoom } from './layout.ts';

it.each([
  [1000, 600, 'beside'],
  [700, 900, 'stacked'],
  [390, 500, 'stacked'],
  [390, 300, 'short'],
])('a frame of %i × %i is laid out %s, and its figure fits', (width, height, arrangement) => {
  const layout = layOut({ width, height }, true);
  expect(layout.arrangement).toBe(arrangement);
  expect(layout.figure).toBeLessThan(height);
  expect(layOut({ width, height }, false).figure >= layout.figure).toBe(true);
});

it('shows panels only where they fit, and draws two figures smaller than one', () => {
  expect([400, 700].map((height) => layOut({ width: 1000, height }, true).low)).toEqual([true, false]);
  const size = { width: 1200, height: 700 };
  expect(layOut(size, true, 2).zoom).toBeLessThan(layOut(size, true).zoom);
});

it('shrinks the projector’s screen to a frame, but neither enlarges it nor scales a phone', () => {
  expect([3000, 960, 390].map((width) => presentationZoom({ width, height: 2000 }))).toEqual([1, 0.75, 1]);
});

it('asks for more height for text only if that goes below the figure', () => {
  const growth = (width: number) => preferredHeight(width, 200) - preferredHeight(width, 100);
  expect([growth(400), growth(1200)]).toEqual([100, 0]);
});
