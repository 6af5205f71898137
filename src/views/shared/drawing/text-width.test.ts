import { expect, it } from 'vitest';
import { textWidth, wrappedText } from './text-width.ts';

it('grows with the length, the font size and the spacing', () => {
  expect(textWidth('iiii', 'mono', 100)).toBeCloseTo(244);
  expect(textWidth('WWWW', 'mono', 50)).toBeCloseTo(122);
  expect(textWidth('iiii', 'mono', 100, -0.01)).toBeCloseTo(240);
});

it('measures each character, and assumes that an unknown one is wide', () => {
  expect(textWidth('iO猫', 'sans-measured', 100)).toBeCloseTo(27 + 84 + 100);
  expect(textWidth('iO猫', 'sans-measured', 100, 0.1)).toBeCloseTo(241);
});

it.each([
  ['', 0, 0],
  ['a view', 6, 1],
  ['view-change', 8, 2],
  ['a coordinator waits', 11, 3],
])('wraps “%s” as a browser would', (text, width, lines) => {
  expect(wrappedText(text, 8, ({ length }) => length)).toEqual({ width, lines });
});
