import fc from 'fast-check';
import { expect, it } from 'vitest';
import { csvFile, SEPARATORS } from './csv.ts';

it.each(['=1+1', ' +A1', '\u00a0@SUM(A1)', '-x', '-1+1', '\u200b=1', '＝1'])(
  'keeps %j as text',
  async (text) => {
    expect(await csvFile([[text]]).text()).toContain(`"'${text}"`);
  },
);

it.each(['20270001', '00123', '2027-001', '12/345', '1e5', '1234567890123456789', '2', 'TRUE'])(
  'writes the ID or option %j as it is',
  async (text) => {
    expect(await csvFile([['Ada', text]]).text()).toContain(`"Ada","${text}"\r\n`);
  },
);

it('keeps a formula after a leading tab as text, whether or not the tab splits it', async () => {
  expect(await csvFile([['\t@SUM(A1)']]).text()).toContain(`"'\t'@SUM(A1)"`);
});

it('quotes text and leaves numbers alone', async () => {
  expect(await csvFile([['Zoë, "Z"\nX=1', 'e', '', -3]]).text()).toContain('"Zoë, ""Z""\nX=1","e","",-3\r\n');
});

/** The cells as a spreadsheet finds them: a quote protects separators only if it opens a cell. */
function cellsOf(csv: string, separators: string): readonly string[] {
  const cell = new RegExp(
    `(?:"((?:[^"]|"")*)")?([^${separators}\\r\\n]*)(?:[${separators}]|\\r\\n?|\\n|$)`,
    'g',
  );
  return [...csv.matchAll(cell)].map(([, quoted = '', rest = '']) => quoted.replaceAll('""', '"') + rest);
}

it.each(SEPARATORS)(
  'has no formula in a file with %j, whichever separators it is split at',
  async (separator) => {
    const text = fc.string({ unit: fc.constantFrom(...',;\t\r\n"=+-@ x2') });
    await fc.assert(
      fc.asyncProperty(fc.array(text, { minLength: 1, maxLength: 3 }), async (row) => {
        const csv = await csvFile([[...row, 4]], separator).text();
        for (const splitAt of [...SEPARATORS, SEPARATORS.join('')])
          expect(cellsOf(csv, splitAt).filter((cell) => /^\s*[=+@-]/.test(cell))).toEqual([]);
      }),
      { seed: 1, numRuns: 2000, examples: [[['Student Five', 'x;=2+2;']]] },
    );
  },
);

it.each([
  [',', '"Doe, J; Jr.",66.67\r\n'],
  [';', '"Doe, J; Jr.";66,67\r\n'],
  ['\t', '"Doe, J; Jr."\t66.67\r\n'],
] as const)('separates with %j, and leaves ordinary names unchanged', async (separator, line) => {
  expect(await csvFile([['Doe, J; Jr.', 66.67]], separator).text()).toBe(line);
});
