import { afterEach, expect, it, vi } from 'vitest';
import { boxesOf, type DrawContext, inner, magnificationOf } from './geometry.ts';

const styleWith = (more = {}) =>
  ({
    width: '40px',
    height: '20px',
    borderTopWidth: '1px',
    borderRightWidth: '2px',
    borderBottomWidth: '3px',
    borderLeftWidth: '4px',
    paddingTop: '1px',
    paddingRight: '1px',
    paddingBottom: '1px',
    paddingLeft: '3px',
    ...more,
  }) as CSSStyleDeclaration;
const rect = { x: 10, y: 20, width: 100, height: 50 };
const element = {
  getBoundingClientRect: () => rect,
  getClientRects: () => [rect, rect],
} as unknown as Element;

afterEach(() => vi.unstubAllGlobals());

it('takes borders and padding off a box', () => {
  expect(inner(rect, styleWith())).toEqual({ x: 17, y: 22, width: 90, height: 44 });
});

it('compares the measured width with the computed one, according to the box model', () => {
  const factors = [
    {},
    { boxSizing: 'border-box' },
    { boxSizing: 'border-box', width: '100.1px' },
    { boxSizing: 'border-box', width: '0px' },
  ].map((more) => {
    vi.stubGlobal('getComputedStyle', () => styleWith(more));
    return magnificationOf(element);
  });
  expect(factors).toEqual([2, 2.5, 1, 1]);
});

it('maps boxes into the image: one for a block, one per line, and none without a box', () => {
  const context = { back: { a: 2, b: 0, c: 0, d: 3, e: 5, f: 7 } } as DrawContext;
  const box = { x: 25, y: 67, width: 200, height: 150 };
  expect(
    ['block', 'inline', 'contents'].map((display) => boxesOf(element, styleWith({ display }), context)),
  ).toEqual([[box], [box, box], []]);
});
