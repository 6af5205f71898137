import { expect, it } from 'vitest';
import type { Deck } from './deck.ts';
import { fittedSize } from './draw-page.ts';

it.each([
  [2, 100, 100, 100, 50],
  [0.5, 100, 100, 50, 100],
  [4, 99_999, 99_999, 8192, 2048],
  [2, 0, 0, 1, 1],
])(
  'fits a page of aspect %d into %i × %i, within what a canvas can hold',
  (aspect, boxWidth, boxHeight, width, height) => {
    const deck = { pages: [{ aspect: 1 }, { aspect }] } as unknown as Deck;
    expect(fittedSize({ deck, number: 2 }, { width: boxWidth, height: boxHeight })).toEqual({
      width,
      height,
    });
  },
);
