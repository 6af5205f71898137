import { expect, it } from 'vitest';
import { bracketRoom, bracketsOf } from './brackets.ts';
import { rowHeights } from './row-heights.ts';

const ids = ['S1', 'S2', 'S3', 'S4', 'S5'];
const sets = Array.from({ length: 31 }, (_, bits) => ids.filter((_id, i) => (bits + 1) & (1 << i)));

it.each([
  { width: 356, height: 170 },
  { width: 860, height: 560 },
])('brackets exactly the members of any two sets, with labels that fit, at $width px', (size) => {
  const { rows, bottom } = rowHeights(size, ids.length, true, undefined, [2, 4]);
  expect(bottom).toBeLessThanOrEqual(size.height);
  for (const pair of sets.flatMap((one) => sets.map((other) => [one, other]))) {
    const quorums = pair.map((members) => ({ members, label: 'old servers: 3 of 5' }));
    const brackets = bracketsOf(quorums, ids, rows, bracketRoom(quorums, size.width));
    const middleOf = (i: number): number => rows[i]!.top + rows[i]!.height / 2;
    expect(
      brackets.map(({ spans }) =>
        ids.filter((_, i) => spans.some(([from, to]) => from < middleOf(i) && middleOf(i) < to)),
      ),
    ).toEqual(pair);
    const labels = brackets
      .toSorted((a, b) => a.y - b.y)
      .flatMap(({ y, height }) => [y - height / 2, y + height / 2]);
    const edges = [0, ...labels, bottom];
    expect(edges.slice(1).every((edge, i) => edge > edges[i]! - 0.01)).toBe(true);
  }
});
