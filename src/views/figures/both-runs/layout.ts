/** Fits the ends of two runs into a picture. Lengths are in em, except for the font's size. */
import type { Size } from '../../shared/drawing/size.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import type { BothRuns, EndingColumn } from '../../shared/subject/both-runs.ts';

/** As in view.css: a node, the gap that holds a ≠, the frame and margins beside a row, and a whole run's height. */
export const NODE = 3.2;
const GAP = 1.2;
const SIDES = 3;
const HEIGHT = 13.4;
/** In px. */
const LARGEST_FONT = 26;

/** Neighboring columns with the same label share it. */
export function labelSpans(
  columns: readonly EndingColumn[],
): readonly { readonly label: string; readonly start: number; readonly count: number }[] {
  const starts = columns.flatMap(({ label }, i) => (label === columns[i - 1]?.label ? [] : i));
  return starts.map((start, i) => ({
    label: columns[start]!.label,
    start,
    count: (starts[i + 1] ?? columns.length) - start,
  }));
}

/** Whether a ≠ stands before a column: it and the one before have different values, and one of them is the harm. */
export function differsFromPrevious(columns: readonly EndingColumn[], i: number): boolean {
  const before = columns[i - 1];
  const { cell, isHarmed } = columns[i]!;
  return (
    before?.cell !== undefined &&
    cell !== undefined &&
    before.cell.text !== cell.text &&
    (isHarmed || before.isHarmed)
  );
}

export interface BothRunsLayout {
  readonly isStacked: boolean;
  readonly fontSize: number;
  readonly column: number;
}

/** The runs stand side by side, unless they can be drawn larger one above the other. */
export function layoutOf({ runs }: BothRuns, { width, height }: Size): BothRunsLayout {
  const ems = (text: string, face: 'mono' | 'sans'): number => textWidth(text, face, 100) / 100;
  const column = Math.max(
    NODE,
    ...runs.flatMap(({ columns }) => [
      ...columns.map(({ cell }) => (cell ? ems(`${cell.epoch ?? ''}${cell.text}`, 'mono') + 1 : 0)),
      ...labelSpans(columns).map(({ label, count }) => (ems(label, 'sans') + 0.4) / count - GAP),
    ]),
  );
  const row = Math.max(
    ...runs.flatMap(({ columns, title, verdict }) => [
      columns.length * (column + GAP) - GAP + SIDES,
      ...[title, `✕ ${verdict}`].map((text) => ems(text, 'sans') + 1),
    ]),
  );
  const runHeight = HEIGHT - (runs.some(({ columns }) => columns.some(({ token }) => token)) ? 0 : NODE);
  const beside = Math.min(width / runs.length / row, height / runHeight);
  const stacked = Math.min(width / row, height / runs.length / runHeight);
  return { isStacked: stacked > beside, fontSize: Math.min(LARGEST_FONT, Math.max(beside, stacked)), column };
}
