import { expect, it } from 'vitest';
import { SIDES, type PageSide } from './pages.ts';
import type { PdfPage, PlacedText } from './pdf-page.ts';
import { deckPagesOf, HALVES, OPPOSITE } from './second-screen.ts';

const line = (text: string, x: number, y: number, size: number): PlacedText => ({
  text,
  x,
  y,
  size,
  endsLine: true,
});
const SLIDE = [line('Elections', 0.05, 0.1, 0.06), line('A majority votes', 0.1, 0.5, 0.04)];
const HEADER = [line('Week 5', 0.05, 0.05, 0.04), line('Elections', 0.76, 0.025, 0.015)];
const NOTE = [line('On the exam', 0.1, 0.35, 0.08)];

/** A page of two halves, each of this size in mm. */
function doubled(side: PageSide, notes: readonly PlacedText[], [width, height] = [160, 90]): PdfPage {
  const placed = (pieces: readonly PlacedText[], half: (typeof HALVES)[PageSide]): readonly PlacedText[] =>
    pieces.map(({ text, x, y, size }) =>
      line(text, half.x + x * half.width, half.y + y * half.height, size * half.height),
    );
  return {
    width: (width * 72) / 25.4 / HALVES[side].width,
    height: (height * 72) / 25.4 / HALVES[side].height,
    pieces: [...placed(SLIDE, HALVES[OPPOSITE[side]]), ...placed(notes, HALVES[side])],
  };
}

it.each(SIDES)('keeps notes on the %s out of the title and the text', (side) => {
  for (const pages of [
    [doubled(side, [...HEADER, ...NOTE])],
    // A size that Beamer does not have by name, and a note template without the miniature.
    [doubled(side, [...HEADER, ...NOTE], [320, 180])],
    [doubled(side, NOTE), doubled(side, [])],
  ]) {
    const { aspect, ...first } = deckPagesOf(pages)[0]!;
    expect(aspect).toBeCloseTo(16 / 9);
    expect(first).toEqual({
      title: 'Elections',
      text: 'Elections\nA majority votes',
      notes: { side, text: 'On the exam' },
    });
  }
});

it.each<[string, PageSide, [number, number]]>([
  ['a slide for a 32:9 screen', 'right', [170.7, 96]],
  ['an A4 handout with two slides', 'bottom', [210, 148.5]],
  ['an A5 page', 'bottom', [148.5, 105]],
])('shows %s whole', (_, side, size) => {
  const [page] = deckPagesOf([doubled(side, [...SLIDE, ...NOTE], size)]);
  expect(page!.notes).toBeUndefined();
  expect(page!.text).toContain('On the exam');
});
