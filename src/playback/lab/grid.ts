/** Cleans, checks and encodes the grid of a starting state. */
import type { Protocol } from '../../engine/protocol.ts';
import { nameOf } from '../../engine/rule.ts';
import type { Column, Grid, StateModel } from '../../protocols/kit/states/model.ts';

/** The ways in which people write “nothing”. */
export const NOTHING = /^(?:[-–—_∅⊥]|empty|none|null|nil)$/i;

/** Reduces a cell to words separated by single spaces. A gap between words becomes `-`. */
export function cleanCell(text: string): string {
  const words = text
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\s*([:=←])\s*/g, '$1')
    .split(/[\s,;|()[\]{}⟨⟩"'`“”‘’]+/)
    .filter((word) => word !== '')
    .map((word) => (NOTHING.test(word) ? '-' : word));
  return words.slice(0, words.findLastIndex((word) => word !== '-') + 1).join(' ');
}

/** Cleans a cell of the form. Brackets around parts of a log give it a structure, so they stay and are reported. */
export function cleanTypedCell(text: string, { isList, none }: Column): string {
  if (isList && /\S\s*[([{<⟨]/.test(text)) return text.trim();
  return none !== undefined && NOTHING.test(text.trim()) ? none : cleanCell(text);
}

export const isBlank = (grid: Grid): boolean => grid.every((row) => row.every((cell) => cell === ''));

export const rowName = (protocol: Protocol, { kind }: StateModel, row: number): string =>
  nameOf(protocol.kinds[kind]!, row);

export const sizeRangeOf = (
  protocol: Protocol,
  { kind }: StateModel,
): readonly [least: number, most: number] => protocol.sizes.find((size) => size[kind])![kind]!;

/** Says why a state cannot have this many rows. */
export function sizeProblem(protocol: Protocol, model: StateModel, rows: number): string | undefined {
  const [least, most] = sizeRangeOf(protocol, model);
  return rows < least || rows > most
    ? `A state has ${least} to ${most} rows, one per ${model.kind}, but this one has ${rows}.`
    : undefined;
}

/** The first problem in a clean grid, with its place. */
export function gridProblem(protocol: Protocol, model: StateModel, grid: Grid): string | undefined {
  for (const [i, row] of grid.entries())
    for (const [j, column] of model.columns.entries()) {
      const problem = column.problem(row[j]!, row, grid.length);
      if (problem !== undefined) return `${column.label} of ${rowName(protocol, model, i)}: ${problem}`;
    }
  return sizeProblem(protocol, model, grid.length);
}

/** The form in a link: `3/3_3_4;5/-`. */
export const encodeGrid = (grid: Grid): string =>
  grid.map((row) => row.join(';').replace(/;+$/, '').replaceAll(' ', '_') || '-').join('/');

/** Surplus cells stay in the last column, where they are reported. */
export const decodeGrid = ({ columns }: StateModel, text: string): Grid =>
  text.split('/').map((row) => {
    const cells = row.replaceAll('_', ' ').split(';');
    return columns.map((_, i) =>
      cleanCell(cells.slice(i, i + 1 < columns.length ? i + 1 : undefined).join(' ')),
    );
  });
