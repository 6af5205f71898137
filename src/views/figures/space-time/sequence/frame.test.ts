import fc from 'fast-check';
import { expect, it } from 'vitest';
import { sequenceFrame } from './frame.ts';

it('keeps its parts in order and inside the container, with the lifelines evenly spaced and centered', () => {
  const sizes = fc.record({
    width: fc.integer({ min: 200, max: 2000 }),
    height: fc.integer({ min: 150, max: 1200 }),
  });
  fc.assert(
    fc.property(sizes, fc.integer({ min: 1, max: 9 }), (size, rows) => {
      const { top, header, ys, bottom, left, right, gap, fontSize } = sequenceFrame(
        size,
        Array<string>(rows).fill('Lieutenant'),
      );
      for (const ascending of [
        [0, top, header, ...ys, bottom, size.height + 1],
        [0, left, size.width / 3 + 1, right, size.width],
        [13, fontSize, 16],
      ])
        expect(ascending).toEqual(ascending.toSorted((a, b) => a - b));
      expect(Math.abs(top - (size.height - bottom))).toBeLessThan(1.01);
      expect(Math.abs(ys[0]! - header - (bottom - ys.at(-1)!))).toBeLessThan(1.01);
      expect(Math.abs(ys.at(-1)! - ys[0]! - (rows - 1) * gap)).toBeLessThan(1.01);
    }),
  );
});

it('has room for what the nodes hold from 300 px on', () => {
  expect(
    [299, 300, 2000].map((width) => width - sequenceFrame({ width, height: 400 }, ['S1']).right),
  ).toEqual([4, 90, 180]);
});
