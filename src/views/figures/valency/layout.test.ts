import { expect, it } from 'vitest';
import { messagePlace, valencyLayout } from './layout.ts';

it('keeps the corners of the cube apart on a phone, each with its valency', () => {
  const starts = Array.from({ length: 8 }, (_, n) => n.toString(2).padStart(3, '0').split(''));
  const { corners, corner } = valencyLayout({ width: 320, height: 296 }, 1, ['P1', 'P2', 'P3'], starts);
  for (const [i, a] of corners.entries()) {
    expect(Math.min(a.x, 320 - a.x)).toBeGreaterThanOrEqual(31);
    for (const b of corners.slice(i + 1))
      expect(Math.abs(a.x - b.x) >= 62 || Math.abs(a.y - b.y) >= 2 * corner).toBe(true);
  }
});

it('keeps six messages and three processes apart on a projector', () => {
  const ids = ['P1', 'P2', 'P3'];
  const layout = valencyLayout({ width: 262, height: 365 }, 76, ids, []);
  const boxes = ids.flatMap((to) =>
    ids.map((from) => (from === to ? layout.people.get(to)! : messagePlace(layout, from, to).place)),
  );
  for (const [i, a] of boxes.entries()) {
    expect(a.y - 17).toBeGreaterThan(layout.fold[0].y);
    for (const b of boxes.slice(i + 1))
      expect(Math.abs(a.x - b.x) > 76 || Math.abs(a.y - b.y) > 34).toBe(true);
  }
});

it('keeps the highlights of the processes off the divider and the edges', () => {
  const { people, person, fold } = valencyLayout({ width: 840, height: 620 }, 1, ['P1', 'P2', 'P3'], []);
  for (const { x, y } of people.values())
    expect(Math.min(x - fold[0].x, 840 - x, 620 - y) - person).toBeGreaterThan(14);
});
