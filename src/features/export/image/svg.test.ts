import { expect, it } from 'vitest';
import { colorOf, filled, expandedBox, expandedCorners, outline, px, short, splitList } from './svg.ts';

const box = { x: 10, y: 20, width: 40, height: 20 };

it('reads computed colors, and treats a transparent one as none', () => {
  expect(
    [
      'rgb(255, 0, 10)',
      'rgba(1, 2, 3, 0.5)',
      'color(srgb 1.2 -0.1 0.2 / 25%)',
      'rgba(0, 0, 0, 0)',
      'oklch(1 2 3)',
    ].map(colorOf),
  ).toEqual([
    { hex: '#ff000a', alpha: 1 },
    { hex: '#010203', alpha: 0.5 },
    { hex: '#ff0033', alpha: 0.25 },
    undefined,
    undefined,
  ]);
  expect([1, 0.5].map((alpha) => filled({ hex: '#000000', alpha })['fill-opacity'])).toEqual([
    undefined,
    0.5,
  ]);
});

it('grows each side by its own amount, never below nothing', () => {
  expect(expandedBox(box, [1, 2, 3, 4])).toEqual({ x: 6, y: 19, width: 46, height: 24 });
  expect(expandedBox(box, [-30, -30, -30, -30])).toMatchObject({ width: 0, height: 0 });
  expect(
    expandedCorners(
      [
        [5, 5],
        [5, 5],
        [0, 0],
        [5, 5],
      ],
      [1, 2, -9, 4],
    ),
  ).toEqual([
    [9, 6],
    [7, 6],
    [0, 0],
    [0, 0],
  ]);
});

it('outlines clockwise, and scales down radii that overlap', () => {
  const rounded = (radius: number) =>
    outline(
      box,
      Array.from({ length: 4 }, () => [radius, radius] as const),
    );
  expect(rounded(0)).toBe('M10,20H50V40H10V20Z');
  expect(rounded(99)).toBe(
    'M20,20H40A10,10 0 0 1 50,30V30A10,10 0 0 1 40,40H20A10,10 0 0 1 10,30V30A10,10 0 0 1 20,20Z',
  );
});

it('reads CSS lists and lengths', () => {
  expect(splitList('a(b, c(d, e)) 1, f,')).toEqual(['a(b, c(d, e)) 1', 'f']);
  expect([px('1.5px'), px('auto'), short(1.236)]).toEqual([1.5, 0, '1.24']);
});

it('squares the inner corners beside a border that is wider than their radius', () => {
  const round = Array.from({ length: 4 }, () => [4, 4] as const);
  expect(expandedCorners(round, [-2, -2, -5, -2]).join(' ')).toBe('2,2 2,2 0,0 0,0');
});
