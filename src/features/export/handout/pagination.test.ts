import { describe, expect, it } from 'vitest';
import { sheetsOf } from './pagination.ts';

const part = (height: number, { first = false, keepWithNext = false, keepTogether = false } = {}) => ({
  height,
  first,
  keepWithNext,
  keepTogether,
});

describe('sheets', () => {
  it('take parts as long as there is room', () => {
    expect(sheetsOf([part(60), part(40), part(1), part(99)], 100)).toEqual([
      [0, 1],
      [2, 3],
    ]);
  });

  it('break before a part marked first', () => {
    expect(sheetsOf([part(10), part(10, { first: true }), part(10)], 100)).toEqual([[0], [1, 2]]);
  });

  it('never end with a heading', () => {
    const parts = [part(80), part(10, { keepWithNext: true }), part(15, { keepWithNext: true }), part(5)];
    expect(sheetsOf(parts, 100)).toEqual([[0], [1, 2, 3]]);
  });

  it('keep a problem on one sheet, unless it is longer than a sheet', () => {
    const problem = (height: number) => [
      part(20, { keepTogether: true }),
      part(20, { keepTogether: true }),
      part(height),
    ];
    expect(sheetsOf([part(50), ...problem(20)], 100)).toEqual([[0], [1, 2, 3]]);
    expect(sheetsOf([part(50), ...problem(90)], 100)).toEqual([[0, 1, 2], [3]]);
  });

  it('hold every part once and in order, whatever its height', () => {
    const parts = Array.from({ length: 60 }, (_, i) =>
      part((i * 37) % 150, { first: i % 11 === 0, keepWithNext: i % 3 === 0 }),
    );
    expect(sheetsOf(parts, 100).flat()).toEqual(parts.map((_, i) => i));
  });
});
