/** Writes CSV files that spreadsheets open safely. */

export const SEPARATORS = [',', ';', '\t'] as const;
export type Separator = (typeof SEPARATORS)[number];

/** A spreadsheet would read such text as a formula, number, date or Boolean. */
const NOT_PLAIN_TEXT = /^[\s\p{Cf}]*([=+\-@＝＋－＠]|\.?\d[\d.,:/%e+\s-]*$|(true|false)$)/iu;

/** A character at which a spreadsheet may split, before what it would then read as a formula. */
const BEFORE_FORMULA = /[,;\t\r\n](?=[\s\p{Cf}"]*[=+\-@＝＋－＠])/gu;

function textCell(text: string, separator: Separator): string {
  // A spreadsheet that expects another separator does not see the quotes at the start of a cell, and splits inside them.
  const guarded = text.replace(BEFORE_FORMULA, (split) => (split === separator ? split : `${split}'`));
  return `"${NOT_PLAIN_TEXT.test(text) ? "'" : ''}${guarded.replaceAll('"', '""')}"`;
}

/** Spreadsheets that expect semicolons use a decimal comma, and would read 12.5 as a date. */
const numberCell = (value: number, separator: Separator): string =>
  separator === ';' ? String(value).replace('.', ',') : String(value);

/** Text that would not stay text gets a leading apostrophe. The byte order mark makes Excel read UTF-8. */
export function csvFile(rows: readonly (readonly (string | number)[])[], separator: Separator = ','): Blob {
  const cell = (value: string | number): string =>
    typeof value === 'number' ? numberCell(value, separator) : textCell(value, separator);
  return new Blob(['\ufeff', ...rows.map((row) => `${row.map(cell).join(separator)}\r\n`)], {
    type: 'text/csv',
  });
}
