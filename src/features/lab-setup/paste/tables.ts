/** Reads tables that have a header: from Markdown, a spreadsheet, CSV or aligned text. */
import { type PasteContext, type PastedField, fieldsOf, noteIgnored } from './fields.ts';
import { isGroup, isQuoted, nonEmpty, phrasesOf, quote, splitAt, textOf, trim } from './groups.ts';
import { type Label, labelOf, nodeNameLength, splitLabel } from './labels.ts';
import { type FieldName, fieldNamed, type Notation } from './notation.ts';
import {
  isAssignment,
  isNothing,
  isSymbol,
  PasteError,
  symbolAt,
  type PasteToken,
  type Tokens,
} from './tokens.ts';

/** What one line, or one column of a table, says about a node. */
export interface Row {
  readonly label: Label | undefined;
  readonly fields: readonly PastedField[];
}

interface Heading {
  readonly words: Tokens;
  /** `entry` is the heading of one log index. */
  readonly holds: FieldName | 'entry' | 'blank' | 'unknown';
}

export interface Header {
  /** Undefined: spaces. */
  readonly separator: string | undefined;
  readonly headings: readonly Heading[];
}

const INDEX_HEADING = /^(?:log ?)?(?:index(?:es)?|indices|idx|op[- ]?numbers?|slot|entry|position)\b:?/i;

export const isIndexHeading = (words: Tokens): boolean => textOf(words).replace(INDEX_HEADING, '') === '';

const separatorOf = (line: Tokens): string | undefined =>
  ['\t', '|', ';', ','].find((symbol) => line.some((token) => isSymbol(token, symbol)));

function cellsOf(line: Tokens, separator: string): readonly Tokens[] {
  const inner = separator === '|' && isSymbol(line[0], '|') ? line.slice(1) : line;
  return splitAt(inner, separator).map((cell) =>
    cell.length === 1 && isQuoted(cell[0]) ? cell[0]!.items : cell,
  );
}

/** Splits where the text is aligned with two or more spaces. */
function alignedCells(line: Tokens): readonly Tokens[] {
  const starts = line.flatMap(({ gap }, at) => (at === 0 || gap > 1 ? [at] : []));
  return starts.map((start, i) => line.slice(start, starts[i + 1]));
}

function headingOf(words: Tokens, notation: Notation): Heading {
  if (words.length === 0) return { words, holds: 'blank' };
  if (/^\s*\d+$/.test(textOf(words).replace(INDEX_HEADING, ''))) return { words, holds: 'entry' };
  const name = trim(words).filter((token) => !isGroup(token));
  const plural = name.length === 1 && /^(?:server|node|replica|acceptor)s$/i.test(name[0]!.text);
  const isRemark = ({ items }: PasteToken): boolean => items.every(({ kind }) => kind !== 'number');
  return {
    words,
    holds: plural ? 'label' : ((words.every(isRemark) ? fieldNamed(name, notation) : undefined) ?? 'unknown'),
  };
}

/** Headings that only single spaces separate. Each word is one if that works, and otherwise the longest names are. */
function headingsInWords(line: Tokens, notation: Notation): readonly Heading[] {
  const single = line.map((word) => headingOf([word], notation));
  if (
    new Set(single.map(({ holds }) => holds)).size === line.length &&
    single.every(({ holds }) => holds !== 'unknown' && holds !== 'ballot')
  )
    return single;
  const headings: Heading[] = [];
  for (let at = 0; at < line.length; at += headings.at(-1)!.words.length)
    headings.push(
      [4, 3, 2]
        .map((length) => headingOf(line.slice(at, at + length), notation))
        .find(({ holds }) => holds !== 'unknown') ?? single[at]!,
    );
  return headings;
}

export function headerOf(line: Tokens, notation: Notation): Header | undefined {
  const separator = separatorOf(line);
  const cells = separator ? cellsOf(line, separator) : alignedCells(line);
  if (nodeNameLength(cells[0]!, 0) > 0 || cells.some((cell) => cell.slice(0, -1).some(isAssignment)))
    return undefined;
  const found =
    cells.length > 1 ? cells.map((cell) => headingOf(cell, notation)) : headingsInWords(line, notation);
  // Above the nodes' names, “Index” describes the other headings.
  const headings = found.map((heading, i): Heading =>
    i === 0 &&
    (heading.holds === 'blank' ||
      (heading.holds !== 'entry' &&
        found[1]?.holds === 'entry' &&
        heading.holds === 'unknown' &&
        isIndexHeading(heading.words)))
      ? { ...heading, holds: 'label' }
      : heading,
  );
  const named = headings.filter(
    ({ holds, words }) => holds !== 'entry' && holds !== 'unknown' && words.length > 0,
  );
  const unknown = headings.filter(({ holds }) => holds === 'unknown');
  const entries = headings.filter(({ holds }) => holds === 'entry');
  const isPlain = unknown.every(
    ({ words }) => words.every(({ kind }) => kind === 'word' || kind === 'symbol') && !words.some(isNothing),
  );
  const fits =
    entries.length > 0
      ? (separator ?? cells[1]) !== undefined &&
        headings[0]!.holds === 'label' &&
        named.length > 0 &&
        areIndexes(entries.map(({ words }) => words.at(-1)!))
      : named.length > 1 || (named.length === 1 && separator !== undefined && unknown.length === 0);
  return fits && isPlain && (unknown.length === 0 || cells.length > 1) ? { separator, headings } : undefined;
}

export const areIndexes = (tokens: Tokens): boolean =>
  tokens.every(({ kind, text }, i) => kind === 'number' && Number(text) === Number(tokens[0]!.text) + i);

function setFirstIndex(context: PasteContext, index: PasteToken): void {
  if (context.notation.list === 'log') context.firstIndex = Number(index.text);
  else noteIgnored(context, [index], 'only the entries of a log are numbered');
}

/** Joins cells that hold one entry each into a log. */
function logOf(cells: readonly Tokens[], place: PasteToken): PastedField {
  const value = cells.flatMap((cell) => [
    ...(phrasesOf(cell).length > 1
      ? [{ ...cell[0]!, kind: 'group' as const, text: '(', items: cell }]
      : cell),
    ...(cell.length === 0 ? [symbolAt(place, '-')] : []),
    symbolAt(place, ','),
  ]);
  return { name: 'log', words: [], value: trim(value) };
}

/** Without separators, the column that holds a list takes what the others leave over. */
function spacedCells(line: Tokens, headings: readonly Heading[], notation: Notation): readonly Tokens[] {
  const aligned = alignedCells(line);
  if (aligned.length === headings.length) return aligned;
  const length = headings[0]!.holds === 'label' ? nodeNameLength(line, 0) : 0;
  const cells = nonEmpty([line.slice(0, length), ...phrasesOf(line.slice(length))]);
  const list = headings.findIndex(({ holds }) => holds === notation.list);
  if (list < 0 || cells.length <= headings.length) return cells;
  const count = cells.length - headings.length + 1;
  const [first, last] = [cells[list]![0]!, cells[list + count - 1]!.at(-1)!];
  return cells.toSpliced(list, count, line.slice(line.indexOf(first), line.indexOf(last) + 1));
}

function labelInCell(cell: Tokens, notation: Notation): Row {
  const found = splitLabel(cell, notation);
  if (found) return { label: found.label, fields: fieldsOf(found.rest, notation) };
  return { label: cell.length > 0 ? labelOf(cell, 'other') : undefined, fields: [] };
}

function tableRow(line: Tokens, header: Header, context: PasteContext): Row {
  const { notation } = context;
  const lacksLabel =
    header.headings.every(({ holds }) => holds !== 'label') && nodeNameLength(trim(line), 0) > 0;
  const headings: readonly Heading[] = lacksLabel
    ? [{ words: [], holds: 'label' }, ...header.headings]
    : header.headings;
  const cells = header.separator ? cellsOf(line, header.separator) : spacedCells(line, headings, notation);
  const fields: PastedField[] = [];
  const entries: Tokens[] = [];
  let label: Label | undefined;
  let holds = 'blank' as Heading['holds'];
  for (const [i, cell] of cells.entries()) {
    const { holds: own = 'blank', words = [] } = headings[i] ?? {};
    // A log can run on under blank headings.
    holds = own === 'blank' && (holds === 'log' || holds === 'entry') ? 'entry' : own;
    const runsOn =
      holds === 'log' &&
      (headings[i + 1]?.holds ?? 'blank') === 'blank' &&
      phrasesOf(cell).length <= 1 &&
      !isGroup(cell[0]);
    if (holds === 'entry' || runsOn) entries.push(cell);
    else if (cell.length === 0) continue;
    else if (holds === 'blank')
      throw new PasteError(cell[0]!, `${quote(cell)} has no heading. Add one, or remove the cell.`);
    else if (holds === 'unknown') noteIgnored(context, cell, `the grid has no column ${quote(words)}`);
    else if (holds === 'label') {
      const named = labelInCell(cell, notation);
      label = named.label;
      fields.push(...named.fields);
    } else if (holds === notation.list)
      fields.push(
        ...fieldsOf(cell, notation).map((field) =>
          field.name === 'unnamed' ? { ...field, name: notation.list } : field,
        ),
      );
    else
      fields.push({
        name: holds,
        words: words.map((word) => ({ ...word, line: cell[0]!.line, column: cell[0]!.column })),
        value: cell,
      });
  }
  return {
    label,
    fields: entries.some(({ length }) => length > 0) ? [...fields, logOf(entries, line[0]!)] : fields,
  };
}

export function tableRows(header: Header, body: readonly Tokens[], context: PasteContext): readonly Row[] {
  const first = header.headings.find(({ holds }) => holds === 'entry');
  if (first) setFirstIndex(context, first.words.at(-1)!);
  for (const { words, holds } of header.headings)
    if (holds === 'unknown') noteIgnored(context, words, 'the grid has no such column');
    else noteIgnored(context, words.filter(isGroup), 'it is a remark in a heading');
  const rows = body.map((line) => tableRow(line, header, context));
  const unnamed = body.find((_, i) => !rows[i]!.label);
  if (unnamed && rows.some(({ label }) => label))
    throw new PasteError(
      unnamed[0]!,
      `${quote(trim(unnamed))} has no name, unlike the other rows. Add one, or remove the line.`,
    );
  return rows;
}

/** The cells of a header that names a node above each column. */
export function nodeHeaderOf(line: Tokens): readonly Tokens[] | undefined {
  const separator = separatorOf(line);
  const cells = nonEmpty(separator ? cellsOf(line, separator) : phrasesOf(line));
  const isNode = (cell: Tokens): boolean => nodeNameLength(cell, 0) === cell.length;
  const hasCorner = !isNode(cells[0] ?? []) && cells[0]!.every(({ kind }) => kind === 'word');
  const nodes = cells.slice(hasCorner ? 1 : 0);
  return nodes.length > 1 && nodes.every(isNode) ? cells : undefined;
}

/** Reads a table with a column per node, and a line per field or log index. */
export function columnRows(
  header: readonly Tokens[],
  body: readonly Tokens[],
  context: PasteContext,
): readonly Row[] {
  const { notation } = context;
  const nodes = header.filter((cell) => nodeNameLength(cell, 0) > 0);
  if (
    nodes.length < header.length &&
    headingOf(header[0]!, notation).holds !== 'label' &&
    !isIndexHeading(header[0]!)
  )
    noteIgnored(context, header[0]!, 'it is not the name of a node');
  const lines = body.map((line) => {
    const separator = separatorOf(line);
    const nameLength = [4, 3, 2].find((length) => fieldNamed(line.slice(0, length), notation)) ?? 1;
    const [name = [], ...cells] = separator
      ? cellsOf(line, separator)
      : [line.slice(0, nameLength), ...phrasesOf(line.slice(nameLength))];
    const heading = headingOf(name, notation);
    if (
      heading.holds === 'unknown' ||
      heading.holds === 'blank' ||
      nonEmpty(cells.slice(nodes.length)).length > 0
    )
      throw new PasteError(
        line[0]!,
        `${quote(line)} does not fit the table. Start with a field or an index, and give one cell per node.`,
      );
    if (!separator && cells.length < nodes.length)
      throw new PasteError(
        line[0]!,
        `${quote(line)} has fewer cells than there are nodes. Write - for an empty one.`,
      );
    noteIgnored(context, name.filter(isGroup), 'it is a remark in a heading');
    return { heading, cells };
  });
  const entries = lines.filter(({ heading }) => heading.holds === 'entry');
  const indexes = entries.map(({ heading }) => heading.words.at(-1)!);
  if (!areIndexes(indexes))
    throw new PasteError(indexes[0]!, 'The indexes must be consecutive, because a log has no gaps.');
  if (indexes[0]) setFirstIndex(context, indexes[0]);
  return nodes.map((node, i) => ({
    label: labelOf(node, 'node'),
    fields: [
      ...lines.flatMap(({ heading: { holds, words }, cells }) =>
        holds === 'entry' || !cells[i]?.length ? [] : [{ name: holds as FieldName, words, value: cells[i] }],
      ),
      ...(entries.length > 0
        ? [
            logOf(
              entries.map(({ cells }) => cells[i] ?? []),
              node[0]!,
            ),
          ]
        : []),
    ],
  }));
}
