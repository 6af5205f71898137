import { expect, it } from 'vitest';
import { distance } from '../../shared/drawing/geometry.ts';
import { messagePlace, valencyLayout } from './layout.ts';

const starts = ['000', '001', '010', '011', '100', '101', '110', '111'].map((says) => [...says]);
const ids = ['P1', 'P2', 'P3'];

it.each([
  [936, 660, 50],
  [864, 552, 50],
  [655, 600, 50],
  [390, 355, 76],
  [277, 370, 76],
])('in %i × %i the initial configurations, processes and messages do not overlap', (width, height, foot) => {
  const layout = valencyLayout({ width, height }, foot, ids, starts);
  const { corners, corner, people, person, edges } = layout;
  expect(edges).toHaveLength(12);
  const discs = [
    ...corners.map((at) => ({ at, radius: corner })),
    ...[...people.values()].map((at) => ({ at, radius: person })),
  ];
  for (const [i, { at, radius }] of discs.entries()) {
    expect(Math.min(at.x, at.y, width - at.x, height - at.y)).toBeGreaterThanOrEqual(radius);
    for (const other of discs.slice(i + 1))
      expect(distance(at, other.at)).toBeGreaterThanOrEqual(radius + other.radius);
  }
  const letters = ids.flatMap((from) =>
    ids.filter((to) => to !== from).map((to) => messagePlace(layout, from, to).place),
  );
  for (const [i, a] of letters.entries())
    for (const b of letters.slice(i + 1)) expect(distance(a, b)).toBeGreaterThan(24);
});
