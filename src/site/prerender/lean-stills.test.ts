import { expect, it } from 'vitest';
import { withLeanStills } from './lean-stills.ts';

const pairOf = (cell: string): string =>
  `<div class="static-picture" aria-label="Logs"><div class="static-wide scaled-flow" inert="">${cell}</div></div>`.repeat(
    2,
  ) + '<figcaption><button type="button" aria-label="Play figure 1">Play</button></figcaption>';

it('strips the inert layouts, and keeps each picture’s description and the caption’s button', () => {
  expect(
    withLeanStills(pairOf('<button type="button" class="cell" aria-label="X" tabindex="-1">X</button>')),
  ).toBe(pairOf('<button class="cell">X</button>'));
});
