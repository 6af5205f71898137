/** Rearranges the layouts that do not have one node per line: JSON, TLA+ states, and several nodes on one line. */
import { isGroup, isQuoted, membersOf, nonEmpty, phrasesOf, splitAt, trim } from './groups.ts';
import { nodeNameLength, splitLabel } from './labels.ts';
import { isConnective, isRole, nameAt, type Notation } from './notation.ts';
import {
  isAssignment,
  isNothing,
  isSeparator,
  isSymbol,
  isWord,
  symbolAt,
  type PasteToken,
  type Tokens,
} from './tokens.ts';

export const isCollection = (token: PasteToken | undefined): boolean =>
  isWord(token, /^(?:servers|nodes|replicas|acceptors|peers|logs|states?|cluster)$/i);

/** Whether a group is a log entry such as `(1, 2)`, and not a whole log. */
function isEntry(group: PasteToken, notation: Notation): boolean {
  if (notation.list !== 'log' || !['(', '<', '⟨'].includes(group.text)) return false;
  return membersOf(group).length === 2 || group.items.some(({ kind }) => kind === 'word');
}

/** The groups of a list in which each is a node. */
function nodesInList(tokens: Tokens, notation: Notation): readonly Tokens[] | undefined {
  const phrases = phrasesOf(tokens);
  // Quotes around a single number are gone by now.
  const isNode = (token: PasteToken): boolean =>
    isGroup(token) || isNothing(token) || (token.kind === 'number' && tokens.some(isQuoted));
  const isList = phrases.every((phrase) => phrase.length === 1 && isNode(phrase[0]!));
  const groups = phrases.flat().filter(isGroup);
  return isList && groups.some((group) => !isEntry(group, notation)) ? phrases : undefined;
}

/** The parts of a list whose members each start with a label. */
function labeledParts(tokens: Tokens, notation: Notation): readonly Tokens[] | undefined {
  return ['\n', '/', ';', ',']
    .map((symbol) => nonEmpty(splitAt(tokens, symbol).map(trim)))
    .find((parts) => parts.length > 1 && parts.every((part) => splitLabel(part, notation)));
}

/** Opens the brackets around a whole state, as in JSON. `isAlone` says that no other line holds a node. */
function unwrap(line: Tokens, notation: Notation, isAlone: boolean): readonly Tokens[] {
  const isNamed = isCollection(line[0]) && isAssignment(line[1]) && line.length > 2;
  const content = trim(isNamed && !isRole(line[2]) && (isAlone || isGroup(line[2])) ? line.slice(2) : line);
  if (content.length !== 1 || !isGroup(content[0])) return [content];
  const items = trim(content[0]!.items);
  if (isCollection(items[0]) && items.length === 3) return unwrap(items, notation, isAlone);
  const members = nonEmpty(splitAt(items, ',').map(trim));
  if (members.length > 0 && members.every((member) => byNode(member, notation, false))) return members;
  if (nodeNameLength(items, 0) > 0) return labeledParts(items, notation) ?? [items];
  if (!isAlone && !isNamed) return [content];
  const lines = nonEmpty(splitAt(items, '\n'));
  const isKeyed = isAssignment(items[1]) && items[0]!.kind === 'word';
  return (
    (isKeyed || isGroup(items[2]) ? labeledParts(items, notation) : undefined) ??
    nodesInList(items, notation) ??
    (members.length === 1 && lines.length > 1 ? lines : [content])
  );
}

/**
 * Turns what is said about one variable into a line for each node: `log[S1] = …`, `log of S1: …`, or
 * `maxBal = (a1 :> 2 @@ a2 :> 1)`. With `isPositional`, `maxBal = <<2, 1>>` lists the nodes in order.
 */
function byNode(line: Tokens, notation: Notation, isPositional: boolean): readonly Tokens[] | undefined {
  const name = nameAt(line, 0, notation);
  if (!name || name.field === 'label') return undefined;
  const words = line.slice(0, name.length);
  const [first, second, ...rest] = line.slice(name.length);
  const about = (node: Tokens, value: Tokens): Tokens => [
    ...node,
    symbolAt(line[0]!, ':'),
    ...words,
    symbolAt(line[0]!, '='),
    ...value,
  ];
  if (
    isGroup(first) &&
    isAssignment(second) &&
    splitLabel([...first!.items, symbolAt(first!, ':'), first!], notation)?.rest.length === 1
  )
    return [about(first!.items, rest)];
  const owner =
    isConnective(first) && name.field !== 'votedFor' && second && splitLabel([second, ...rest], notation);
  if (owner && owner.label.kind === 'node')
    return [
      about(line.slice(name.length + 1, name.length + 1 + nodeNameLength(line, name.length + 1)), owner.rest),
    ];
  if (!isAssignment(first) || !isGroup(second) || rest.length > 0) return undefined;
  const members = nonEmpty(splitAt(second!.items, ',').map(trim));
  const isKeyed = (member: Tokens): boolean =>
    member[0]!.kind === 'word' &&
    isAssignment(member[1]) &&
    (nodeNameLength(member, 0) > 0 || /^[A-Z]$/.test(member[0]!.text));
  if (members.length > 0 && members.every(isKeyed))
    return members.map(([key, , ...value]) => about([key!], value));
  return isPositional
    ? members.map((member, i) =>
        about([{ ...second!, kind: 'number', text: String(i + 1), items: [] }], member),
      )
    : undefined;
}

/** Whether a variable that has one value per node is given a list, as in `currentTerm = <<2, 2, 1>>`. */
function listsAllNodes(line: Tokens, notation: Notation): boolean {
  const name = nameAt(line, 0, notation);
  const value = line.at(-1)!;
  const isScalar = name !== undefined && name.field !== notation.list && name.field !== 'ignored';
  return (
    isScalar &&
    line.length === name.length + 2 &&
    isGroup(value) &&
    membersOf(value).length > (value.text === '(' ? 2 : 1)
  );
}

/** Splits before each name such as `S2`, unless it is the value of a vote. */
function splitAtNodes(line: Tokens, notation: Notation, isAlone: boolean): readonly Tokens[] {
  const starts = line.flatMap((token, at) => {
    const length = at === 0 ? 0 : nodeNameLength(line, at);
    if (length === 0) return [];
    const before = line.slice(0, at).findLastIndex((other) => !isAssignment(other) && !isConnective(other));
    const isValue =
      before < 0 ||
      isAssignment(line[at - 1]) ||
      (isRole(line[before]) && before === 0) ||
      nameAt(line, before, notation) !== undefined ||
      nodeNameLength(line, at - 1) === 2;
    const isSetOff =
      isSeparator(line[at - 1]) || isSymbol(line[at - 1], '.', '/') || isWord(line[at - 1], /^and$/);
    const isMarked =
      isAssignment(line[at + length]) ||
      ((/^[A-Z]/.test(token.text) || (notation.list === 'log' && nodeNameLength(line, 0) > 0)) &&
        at + length < line.length &&
        (isAlone || isSetOff));
    return isMarked && !isValue ? [at] : [];
  });
  const parts = [0, ...starts].map((start, i) => line.slice(start, starts[i]));
  // In `S1 and S2 are down`, a name that stands alone shares what follows the next one.
  const isBare = (part: Tokens): boolean =>
    nodeNameLength(part, 0) > 0 &&
    part.slice(nodeNameLength(part, 0)).every((token) => isSymbol(token, ',') || isWord(token, /^and$/));
  return nonEmpty(
    parts.map((part, i) => {
      const next = isBare(part) && parts.slice(i + 1).find((other) => !isBare(other));
      if (next)
        return [...part.slice(0, nodeNameLength(part, 0)), ...trim(next).slice(nodeNameLength(next, 0))];
      return starts.length === 0 ? part : trim(part);
    }),
  );
}

/** Splits the only line of a paste, if it lists several nodes. */
function splitOnlyLine(line: Tokens, notation: Notation): readonly Tokens[] {
  if (splitLabel(line, notation)) return labeledParts(line, notation) ?? [line];
  const hasNames = line.some((_, at) => nameAt(line, at, notation));
  const isRow = (part: Tokens): boolean =>
    phrasesOf(part).length > 1 || (notation.list !== 'log' && part.length > 1);
  for (const symbol of ['/', ';', ',', '|']) {
    const parts = nonEmpty(splitAt(line, symbol));
    if (parts.length > 1 && (symbol === '/' || symbol === ';' || (!hasNames && parts.some(isRow))))
      return parts;
  }
  return nodesInList(line, notation) ?? [line];
}

/** Lines that are each about one node. A node can have several. */
export function nodeLines(pasted: readonly Tokens[], notation: Notation): readonly Tokens[] {
  const opened = pasted.flatMap((line) =>
    line.some(isGroup) || isCollection(line[0]) ? unwrap(line, notation, pasted.length === 1) : [line],
  );
  const isPositional =
    !opened.some((line) => splitLabel(line, notation)) &&
    opened.some((line) => listsAllNodes(line, notation));
  const statements = nonEmpty(opened).flatMap((line) => {
    const parts = nonEmpty(splitAt(line, ',', ';'));
    return parts.every((part) => byNode(part, notation, false)) ? parts : [line];
  });
  const lines = statements.flatMap(
    (line) => byNode(line, notation, isPositional) ?? splitAtNodes(line, notation, opened.length === 1),
  );
  return lines.length === 1 ? splitOnlyLine(lines[0]!, notation) : lines;
}
