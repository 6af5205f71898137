/** Writes CSV files that spreadsheets open safely. */

export const SEPARATORS = [',', ';', '\t'] as const;
export type Separator = (typeof SEPARATORS)[number];

/** A spreadsheet would read such text as a formula. */
const FORMULA = /^[\s\p{Cf}]*[=+\-@＝＋－＠]/u;

/** A character at which a spreadsheet may split, before what it would then read as a formula. */
const BEFORE_FORMULA = /[,;\t\r\n](?=[\s\p{Cf}"]*[=+\-@＝＋－＠])/gu;

function textCell(text: string, separator: Separator): string {
  // A spreadsheet that expects another separator does not see the quotes at the start of a cell, and splits inside them.
  const guarded = text.replace(BEFORE_FORMULA, (split) => (split === separator ? split : `${split}'`));
  return `"${FORMULA.test(text) ? "'" : ''}${guarded.replaceAll('"', '""')}"`;
}

/** Spreadsheets that expect semicolons use a decimal comma, and would read 12.5 as a date. */
const numberCell = (value: number, separator: Separator): string =>
  separator === ';' ? String(value).replace('.', ',') : String(value);

type Rows = readonly (readonly (string | number)[])[];

/**
 * Only a would-be formula gets a leading apostrophe. A spreadsheet shows the apostrophe, and a learning management system
 * imports it, so an ID with one would match no class list. The byte order mark makes Excel read UTF-8.
 */
export function csvText(rows: Rows, separator: Separator = ','): string {
  const cell = (value: string | number): string =>
    typeof value === 'number' ? numberCell(value, separator) : textCell(value, separator);
  return `\ufeff${rows.map((row) => `${row.map(cell).join(separator)}\r\n`).join('')}`;
}

export const csvFile = (rows: Rows, separator?: Separator): Blob =>
  new Blob([csvText(rows, separator)], { type: 'text/csv' });
