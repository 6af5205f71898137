import { expect, it } from 'vitest';
import { circlePoints, crossing, type Point } from '../../shared/drawing/geometry.ts';
import { loopsOf, outlineOf, PADDING } from './loop-shape.ts';
import type { NetworkLayout } from './layout.ts';
import type { Quorum } from '../../../engine/view-model.ts';

const isEnclosed = (point: Point, boundaries: readonly (readonly Point[])[]) =>
  boundaries
    .flatMap((boundary) =>
      boundary.map((corner, i) => crossing(point, { x: 2003, y: 1711 }, boundary.at(i - 1)!, corner)),
    )
    .filter((at) => at !== undefined).length %
    2 ===
  1;

it.each([
  [5, 140, 45],
  [5, 140, 140],
  [7, 170, 80],
])(
  'an outline encloses exactly its members, for every quorum of %i nodes on an ellipse of %i by %i',
  (n, rx, ry) => {
    const places = new Map(
      Array.from({ length: n }, (_, i) => {
        const angle = (2 * Math.PI * i) / n;
        const at = { x: 200 + rx * Math.sin(angle), y: 200 - ry * Math.cos(angle) };
        return [`S${i + 1}`, { at, radius: 24, caption: 'none' }] as const;
      }),
    );
    const layout = { places } as unknown as NetworkLayout;
    const ids = [...places.keys()];
    for (let bits = 1; bits < 2 ** n; bits++) {
      const members = ids.filter((_, i) => bits & (1 << i));
      const outline = outlineOf(members, layout, PADDING);
      for (const [id, place] of places) {
        const enclosed = new Set(circlePoints(place, 12).map((point) => isEnclosed(point, outline)));
        expect([...enclosed], `${id} and ${members.join()}`).toEqual([members.includes(id)]);
      }
    }
  },
);

it('dashes a loop whose tone is taken, stacks the labels, and labels a conflict at its own member', () => {
  const places = new Map([...'ABC'].map((id, i) => [id, { at: { x: 100 + 100 * i, y: 100 }, radius: 20 }]));
  const figure = { width: 400, height: 200, center: { x: 200, y: 100 }, places } as unknown as NetworkLayout;
  const loops = (...kinds: readonly object[]) =>
    loopsOf(
      kinds.map(
        (kind, i) => ({ members: ['B', i === 0 ? 'A' : 'C'], says: 'x', ...kind }) as unknown as Quorum,
      ),
      figure,
    );
  const three = loops({ decides: true }, { decides: false }, { decides: true });
  expect(three.map(({ tone, isDashed }) => [tone, isDashed])).toEqual([
    ['ok', false],
    ['pending', false],
    ['ok', true],
  ]);
  expect(three.map(({ wordsAt }) => Math.sign(wordsAt.y - 100))).toEqual([-1, 0, 1]);
  expect(loops({ tone: 'bad' }, { tone: 'bad' }).map(({ wordsAt }) => wordsAt.x)).toEqual([100, 300]);
});
