import { expect, it } from 'vitest';
import { boxAt, touch } from './box.ts';
import { boxOfCity, placeCity } from './city.ts';
import { allOf, LABEL_ARRANGEMENTS, tryLayout } from './ring.ts';

const frame = { left: 0, top: 0, right: 1200, bottom: 800 };
const measures = { detail: 'full', scale: 1 } as const;
const generals = (count: number) => [...'ABCDEFGHIJKLMNOP'].slice(0, count);

it.each([3, 4, 5])('places %i generals and the city in the frame, clear of each other', (count) => {
  for (const mix of LABEL_ARRANGEMENTS) {
    const { plots, center } = tryLayout(generals(count), measures, mix, frame, [])!;
    const { city, roads } = placeCity(plots, center, 'full', frame);
    const boxes = [...plots.flatMap(allOf), boxOfCity(city!)];
    expect(boxes.filter((box, i) => boxes.slice(0, i).some((other) => touch(box, other, -0.01)))).toEqual([]);
    expect(
      boxes.filter(({ left, top, right, bottom }) => Math.min(left, top, 1200 - right, 800 - bottom) < -0.01),
    ).toEqual([]);
    expect(plots.map(({ facing }) => facing)).toEqual(plots.map(({ at }) => (at.x < 599 ? -1 : 1)));
    expect([roads.length, city!.at.x, city!.scale <= 1.15]).toEqual([(count * (count - 1)) / 2, 600, true]);
  }
});

it('refuses a crowd or a covered corner, unless overlap is accepted', () => {
  const fits = (count: number, corners?: Parameters<typeof tryLayout>[4]) =>
    tryLayout(generals(count), measures, () => 'stacked', frame, corners) !== undefined;
  expect([
    fits(16, []),
    fits(16),
    fits(3, [boxAt({ x: 600, y: 100 }, 9, 9)]),
    fits(3, [boxAt({ x: 0, y: 0 }, 9, 9)]),
  ]).toEqual([false, true, false, true]);
});
