import { expect, it } from 'vitest';
import { messagePlace, valencyLayout } from './layout.ts';

it('leaves a line for the color key above the divider on a phone', () => {
  const { key, fold, isRoomy } = valencyLayout({ width: 390, height: 560 }, 80, ['P1', 'P2', 'P3'], []);
  expect(isRoomy).toBe(true);
  expect(fold[0].y - key.y).toBeGreaterThanOrEqual(18);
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
