/** Finds the row of each node in pasted text, whatever its layout. */
import { type PasteContext, type PastedField, fieldsOf, noteIgnored, onlyField } from './fields.ts';
import { flatten, isGroup, nest, phrasesOf, quote, split, splitAt, textOf, trim } from './groups.ts';
import { isSameNode, labelOf, splitLabel } from './labels.ts';
import { isCollection, nodeLines } from './lines.ts';
import { isConnective, isStatus, nameAt, type Notation } from './notation.ts';
import {
  areIndexes,
  columnRows,
  headerOf,
  isIndexHeading,
  nodeHeaderOf,
  type Row,
  tableRows,
} from './tables.ts';
import {
  isAssignment,
  isNothing,
  isSeparator,
  isSymbol,
  isWord,
  PasteError,
  symbolAt,
  type PasteToken,
  tokenize,
  type Tokens,
} from './tokens.ts';

/** More than any state needs, even with one field on each line and an index on each entry. */
const MAX_LINES = 200;
const MAX_NUMBERS = 700;

const CAPTION =
  /^(?:q\d+|question|problem|exercise|fig|figure|table|homework|exam|notes?|hint|assume|suppose|consider|format|example|source|proposers?|learners?|clients?)$/i;

/** A rule or an empty row of a table. One dash is an empty log. */
const isDecoration = (line: Tokens): boolean =>
  line.every(
    (token) => isSeparator(token) || (isGroup(token) && token.text === '"' && token.items.length === 0),
  ) ||
  (/^[\s|:+=\-\u2500-\u257f]*$/.test(textOf(line)) && /--|==|[\u2500-\u257f]|:-|-:|\|-\|/.test(textOf(line)));

function linesOf(text: string, context: PasteContext): readonly Tokens[] {
  const tokens = tokenize(text);
  const surplus = tokens.filter(({ kind }) => kind === 'number')[MAX_NUMBERS];
  if (surplus) throw new PasteError(surplus, `Paste only the state: at most ${MAX_NUMBERS} numbers.`);
  for (const token of tokens) if (token.kind === 'comment') noteIgnored(context, [token], 'it is a comment');
  return splitAt(nest(tokens.filter(({ kind }) => kind !== 'comment')), '\n')
    .filter((line) => !isDecoration(line))
    .map((line) => {
      const [first, second] = line;
      const isDashed =
        isSymbol(first, '-') && (isGroup(second) || second?.kind === 'word') && !isNothing(second);
      const isBullet =
        isDashed || isSymbol(first, '*', '•', '◦', '>') || (isSymbol(first, ',') && isAssignment(line[2]));
      return isBullet && second ? line.slice(1) : line;
    });
}

/** Keeps the colon of a name whose row is empty, as in `C:`. */
function trimLine(line: Tokens): Tokens {
  const content = trim(line);
  const next = line[line.indexOf(content[0]!) + 1];
  return content.length === 1 && isSymbol(next, ':') ? [...content, next!] : content;
}

/** Whether a line is a title, a question or other text around the state. */
function isProse(line: Tokens, notation: Notation, areRowsLabeled: boolean): boolean {
  const content = trim(line);
  const [first] = content;
  const { label, rest = [] } = splitLabel(trimLine(line), notation) ?? {};
  if (isWord(first, CAPTION) || (isSymbol(content.at(-1), '?') && label?.kind !== 'node')) return true;
  if (isCollection(first) && !nameAt(content, 0, notation)) return content.length === 1;
  const isOther = (token: PasteToken, at: number, all: Tokens): boolean =>
    isWord(token, /^\p{L}{3,}$/u) &&
    !isWord(token, /^(?:prepare|accept)$/i) &&
    !isStatus(token) &&
    !isNothing(token) &&
    !nameAt(all, at, notation);
  const hasData =
    flatten(content).some((token) => /\d/.test(token.text) || isNothing(token)) || content.some(isNothing);
  if (label) return label.kind === 'other' && !hasData && rest.filter(isOther).length > 1;
  if (nameAt(content, 0, notation) && content.some(isAssignment) && !content.some(isGroup)) return false;
  if (!hasData)
    return (
      content.some(({ kind }) => kind === 'word') &&
      !content.every((token) => isStatus(token) || isConnective(token))
    );
  if (isWord(first, /^(?:no|not)$/i) || first?.kind !== 'word') return false;
  const others = content.filter((token, at) => isOther(token, at, content) && !isConnective(token));
  return others.length > 1 || (areRowsLabeled && isOther(first, 0, content));
}

/** The first index, if a line only numbers the entries below it. */
function firstIndexIn(line: Tokens, areRowsLabeled: boolean): number | undefined {
  const content = line.filter((token) => !isSeparator(token));
  const start = content.findIndex(({ kind }) => kind === 'number');
  const numbers = content.slice(start);
  if (start < 0 || !areIndexes(numbers)) return undefined;
  const isHeader =
    start === 0 ? areRowsLabeled && numbers.length > 1 : isIndexHeading(content.slice(0, start));
  return isHeader ? Number(numbers[0]!.text) : undefined;
}

/** Rows that start with A, B, C, … need no colon. */
const areLettered = (lines: readonly Tokens[]): boolean =>
  lines.length > 1 &&
  lines.every(([first, second], i) => first?.text === String.fromCharCode(65 + i) && !isSymbol(second, '@'));

/** In `follower 1 1 1` and `follower 2 1`, numbers that count are part of the names. */
function withNumberedRoles(lines: readonly Tokens[]): readonly Tokens[] {
  const followers = lines.filter(
    ([first, second, third]) =>
      isWord(first, /^follower$/i) && second?.kind === 'number' && !isSymbol(third, ':'),
  );
  if (followers.length < 2 || !areIndexes(followers.map((line) => line[1]!))) return lines;
  return lines.map((line) =>
    followers.includes(line) ? line.toSpliced(2, 0, { ...symbolAt(line[1]!, ':'), gap: 0 }) : line,
  );
}

/** Cells without a header are laid out like the grid if the first holds a whole log, and otherwise hold one entry each. */
function withEpochCells(rows: readonly Row[], { notation, note }: PasteContext): readonly Row[] {
  const cellsOf = ({ fields }: Row): readonly Tokens[] => {
    const value = fields.find(({ name }) => name === 'unnamed')?.value ?? [];
    return split(
      value,
      (token) =>
        isSymbol(token, '\t', ';', '|') ||
        (isSymbol(token, ',') && isGroup(value[0]) && value.at(-1)!.kind === 'number'),
    );
  };
  const cells = rows.map(cellsOf);
  const holdsLog = ([log]: readonly Tokens[]): boolean =>
    phrasesOf(log!).length > 1 || (isGroup(log![0]) && log![0]!.text !== '(');
  const fits = ([, epoch = [], ...more]: readonly Tokens[]): boolean =>
    more.length === 0 && epoch.length <= 1 && !isGroup(epoch[0]);
  if (
    notation.list !== 'log' ||
    !cells.every(fits) ||
    !cells.some((row) => row.length === 2 && holdsLog(row))
  )
    return rows;
  note('The cell after each log is read as the grid’s second column.');
  return rows.map(({ label, fields }, i) => {
    const [log = [], epoch = []] = cells[i]!;
    const parts: PastedField[] = [
      { name: 'log', words: [], value: log },
      { name: 'epoch', words: [], value: epoch },
    ];
    const at = fields.findIndex(({ name }) => name === 'unnamed');
    return {
      label,
      fields: at < 0 ? fields : fields.toSpliced(at, 1, ...parts.filter(({ value }) => value.length > 0)),
    };
  });
}

function freeRows(pasted: readonly Tokens[], context: PasteContext): readonly Row[] {
  const { notation } = context;
  const isLabeled = (line: Tokens): boolean => splitLabel(trimLine(line), notation) !== undefined;
  // `Given:` is a title, unless the other rows are named like `Alice:`.
  const isNamed = (line: Tokens): boolean =>
    splitLabel(trimLine(line), notation)?.label.kind === 'other' && isWord(trim(line)[0], /^\p{L}{3,}$/u);
  const isTitle = (line: Tokens): boolean =>
    isNamed(line) && trim(line).length === 1 && pasted.filter(isNamed).length === 1;
  const areRowsLabeled = pasted.some(
    (line) =>
      isLabeled(line) &&
      !isTitle(line) &&
      !isProse(line, notation, true) &&
      firstIndexIn(line, false) === undefined,
  );
  const kept = pasted.filter((line, i) => {
    const first =
      notation.list === 'log'
        ? firstIndexIn(
            line,
            areRowsLabeled &&
              !pasted
                .slice(0, i)
                .some((above) => isLabeled(above) && !isTitle(above) && !isProse(above, notation, true)),
          )
        : undefined;
    if (first !== undefined) context.firstIndex = first;
    else if (isTitle(line) || isProse(line, notation, areRowsLabeled))
      noteIgnored(context, trim(line), 'it is not the state of a node');
    else return true;
    return false;
  });
  const lines = nodeLines(withNumberedRoles(kept.map(trimLine)), notation);
  const hasLetters = areLettered(lines);
  // A name may have stood in the middle of its line.
  const hasNames = lines.some((line) => splitLabel(line, notation)?.label.kind === 'node');
  const rows: Row[] = [];
  /** Whether the last row so far has one field per line, like YAML. */
  let isBlock = false;
  /** Whether the last name had no state on its own line, so that the lines below it give that. */
  let isOpen = false;
  for (const line of lines) {
    const found =
      splitLabel(line, notation) ??
      (hasLetters ? { label: labelOf([line[0]!], 'other'), rest: line.slice(1) } : undefined);
    const fields = fieldsOf(found?.rest ?? line, notation);
    const named = onlyField(fields, 'label');
    const own = fields.filter((field) => field !== named);
    if (named && (found || named.value.length === 0))
      throw new PasteError(
        line[0]!,
        `${quote(line)} must have exactly one name. Write a line as “${notation.example}”.`,
      );
    const label = found?.label ?? (named && labelOf(named.value, 'other'));
    const last = rows.at(-1);
    const isField = fields.length === 1 && fields[0]!.words.length > 0 && line.some(isAssignment);
    const isNew = (field: PastedField): boolean => !last!.fields.some(({ name }) => name === field.name);
    const continues =
      last !== undefined &&
      !label &&
      (last.label
        ? (isOpen || line[0]!.column > last.label.place.column) &&
          (last.fields.length === 0 || fields.every(({ name }) => name !== 'unnamed'))
        : isBlock && isField && fields.every(isNew));
    if (continues) rows[rows.length - 1] = { label: last.label, fields: [...last.fields, ...own] };
    else if (
      !label &&
      (areRowsLabeled || hasNames) &&
      fields.every(({ name }) => name !== 'unnamed' && name !== notation.list)
    )
      noteIgnored(context, line, 'it does not say which node it is about');
    else rows.push({ label, fields: own });
    isBlock = isField;
    if (label) isOpen = own.every(({ name }) => name === 'status');
  }
  return withEpochCells(rows, context);
}

/** Among S1, S2 and S3, a row called “Total” or “curentTerm” is not one more node. */
function rejectStrays(rows: readonly Row[]): void {
  const stray = rows.find(({ label }) => label?.kind === 'other' && /^\p{L}{3,}$/u.test(label.text))?.label;
  if (stray && rows.some(({ label }) => label?.kind === 'node'))
    throw new PasteError(
      stray.place,
      `“${stray.text}” is neither a field nor a name like those of the other nodes. Correct it, or remove the line.`,
    );
}

/** Joins the rows of each node, and sorts the nodes if they are all numbered. */
function byNode(rows: readonly Row[]): readonly Row[] {
  rejectStrays(rows);
  const nodes: Row[] = [];
  for (const { label, fields } of rows) {
    const at = nodes.findIndex((other) => label && other.label && isSameNode(label, other.label));
    if (at < 0) nodes.push({ label, fields });
    else nodes[at] = { label: nodes[at]!.label, fields: [...nodes[at]!.fields, ...fields] };
  }
  return nodes.every(({ label }) => label?.number !== undefined)
    ? nodes.sort((a, b) => a.label!.number! - b.label!.number!)
    : nodes;
}

export function rowsOf(text: string, context: PasteContext): readonly Row[] {
  const { notation } = context;
  const lines = linesOf(text, context);
  if (lines.length > MAX_LINES)
    throw new PasteError(lines[MAX_LINES]![0]!, `Paste only the state: at most ${MAX_LINES} lines.`);
  const skip = (line: Tokens): void => noteIgnored(context, trim(line), 'it is not part of the table');
  for (const [at, line] of lines.entries()) {
    const [nodes, header] = [nodeHeaderOf(line), headerOf(line, notation)];
    if (!nodes && !header) {
      if (splitLabel(trim(line), notation)?.label.kind === 'node') break;
      continue;
    }
    lines.slice(0, at).forEach(skip);
    const body = lines.slice(at + 1).filter((row) => {
      const cells = split(trim(row), (token) => isSymbol(token, header?.separator ?? '\t', '|'));
      const isText = cells.length === 1 && isProse(row, notation, false);
      if (isText) skip(row);
      return !isText && textOf(row) !== textOf(line);
    });
    return byNode(nodes ? columnRows(nodes, body, context) : tableRows(header!, body, context));
  }
  return byNode(freeRows(lines, context));
}
