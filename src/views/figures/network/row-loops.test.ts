import { expect, it } from 'vitest';
import type { Quorum } from '../../../engine/view-model.ts';
import type { NodePlace } from './layout.ts';
import { rowLoops } from './row-loops.ts';

const places = new Map(
  [...'ABCX'].map((id, i) => [
    id,
    { at: { x: 100 * (i + 1), y: id === 'X' ? 400 : 100 }, radius: 20 } as NodePlace,
  ]),
);
const loops = (says: string, ...quorums: readonly string[]) =>
  rowLoops(
    quorums.map((members) => ({ members: [...members], says }) as unknown as Quorum),
    [[...'ABC'], ['X']],
    { places, width: 500 },
  );
/** The nodes inside the polygon of a path's corners, by counting crossings of a ray. */
function enclosed(path: string): string {
  const corners = [...path.matchAll(/Q([\d.]+),([\d.]+)/g)].map(([, x, y]) => ({
    x: Number(x),
    y: Number(y),
  }));
  return [...places]
    .filter(
      ([, { at }]) =>
        corners.filter((p, i) => p.x > at.x && p.y > at.y !== corners.at(i - 1)!.y > at.y).length % 2 === 1,
    )
    .map(([id]) => id)
    .join('');
}
it('encloses exactly the members, if they are in one row', () => {
  expect(loops('a', 'AB', 'AC', 'B', 'AX', '').map((loop) => loop && enclosed(loop.path))).toEqual([
    'AB',
    'AC',
    'B',
    undefined,
    undefined,
  ]);
});

it('writes labels below the row from opposite ends, and on two lines if they would collide', () => {
  const [first, second] = loops('a', 'ABC', 'ABC');
  expect([first!.written, second!.written]).toEqual(['start', 'end']);
  expect([first!.wordsAt.x < 100, second!.wordsAt.x > 300, first!.wordsAt.y > 120]).toEqual([
    true,
    true,
    true,
  ]);
  const [upper, lower] = loops('a'.repeat(50), 'ABC', 'ABC');
  expect(lower!.wordsAt.y - upper!.wordsAt.y).toBeGreaterThanOrEqual(18);
});

it('keeps outlines apart and inside the figure above its first row', () => {
  const quorum = { members: ['A'], says: 'a', decides: true };
  const atTop = new Map([['A', { at: { x: 100, y: 32 }, radius: 20 } as NodePlace]]);
  const tops = rowLoops([quorum, quorum], [['A']], { places: atTop, width: 500 }).map((loop) =>
    Math.min(...[...loop!.path.matchAll(/,([-\d.]+)/g)].map(([, y]) => Number(y))),
  );
  expect(tops).toEqual([6, 3]);
});
