/** Divides what is said about one node into named fields. */
import { isGroup, phrasesOf, quote, trim } from './groups.ts';
import { type FieldName, isConnective, isStatus, nameAt, type Notation } from './notation.ts';
import {
  isAssignment,
  isNothing,
  isSeparator,
  isSymbol,
  isWord,
  PasteError,
  symbolAt,
  type PasteToken,
  type Tokens,
} from './tokens.ts';

export interface PastedField {
  readonly name: FieldName;
  /** The name as it was written, if it was. */
  readonly words: Tokens;
  readonly value: Tokens;
}

/** What every stage of reading needs. */
export interface PasteContext {
  readonly notation: Notation;
  /** Tells the user about an assumption, or about text that has no effect. */
  readonly note: (text: string) => void;
  /** Collects what the grid does not hold, which the verdict must name. */
  readonly unchecked: Set<string>;
  /** The number of the first entry, if a heading numbers the entries. */
  firstIndex?: number;
}

export function noteIgnored({ note, unchecked }: PasteContext, tokens: Tokens, reason: string): void {
  if (tokens.length === 0) return;
  note(`Line ${tokens[0]!.line}: ${quote(tokens)} is ignored, because ${reason}.`);
  unchecked.add(quote(tokens));
}

/** The field as it could be quoted. */
export const tokensOf = ({ words, value }: PastedField): Tokens => [
  ...words,
  ...value.map((token, i) => (i === 0 ? { ...token, gap: 1 } : token)),
];

/** Names that occur in a log entry, but not in a server's state. */
export const ENTRY_INDEX = /^(?:index|idx|op-?_?num(?:ber)?)$/i;
export const ENTRY_COMMAND = /^(?:cmd|command|op|operation|request|req|value|val|data)$/i;

const namesIn = ({ items }: PasteToken, notation: Notation): readonly FieldName[] =>
  items.flatMap((_, i) => (isAssignment(items[i - 1]) ? [] : (nameAt(items, i, notation)?.field ?? [])));

/** In `x=1 (term 2)`, the term belongs to the command. */
function followsCommand(before: Tokens): boolean {
  const phrase = phrasesOf(before).at(-1) ?? [];
  return (
    isWord(phrase[0], /^(?![tv]\d+$)/i) &&
    !isNothing(phrase[0]) &&
    !phrase.some((token) => isSymbol(token, '@') || isGroup(token))
  );
}

/** Whether brackets enclose fields, as in `(leader, term 3)`, and not an entry or a list. */
function holdsFields(group: PasteToken, before: Tokens, siblings: Tokens, notation: Notation): boolean {
  const words = group.items.filter((token) => !isSeparator(token) && !isConnective(token));
  if (words.length > 0 && words.every(isStatus)) return true;
  const names = namesIn(group, notation);
  const isEpoch = (name: FieldName): boolean => name === 'epoch' || name === 'viewNumber';
  if (notation.list !== 'log' || names.length === 0) return names.length > 0;
  // `(1, t=3)` is an entry with a command.
  if (words[0]!.kind === 'number' && words[1]?.text.length === 1 && words[1].kind === 'word') return false;
  if (words.some(isStatus) || names.some((name) => !isEpoch(name) && name !== 'opNumber')) return true;
  return (
    nameAt(words, 0, notation) !== undefined &&
    !words.some(
      (word) => isWord(word, ENTRY_INDEX) || isWord(word, ENTRY_COMMAND) || isWord(word, /^[ic]$/),
    ) &&
    !followsCommand(before) &&
    !siblings.some((other) => other !== group && isGroup(other) && namesIn(other, notation).some(isEpoch))
  );
}

const isNegation = (token: PasteToken | undefined): boolean =>
  isWord(token, /^(?:no|not|never|nothing|\w+n['’]t)$/i);

export function fieldsOf(tokens: Tokens, notation: Notation): readonly PastedField[] {
  const fields: PastedField[] = [];
  /** The list that is being read. */
  let open: PastedField & { readonly value: PasteToken[] } = { name: 'unnamed', words: [], value: [] };
  const close = (...next: readonly PastedField[]): void => {
    const value = trim(open.value);
    fields.push(...(value.length > 0 ? [{ ...open, value }] : []), ...next);
    open = { name: 'unnamed', words: [], value: [] };
  };

  /** Reads the field whose name starts at a position, and returns the position after what it has taken. */
  function readNamed(start: number, { field: name, length }: NonNullable<ReturnType<typeof nameAt>>): number {
    const words = tokens.slice(start, start + length);
    let at = start + length;
    // Figure 2 of the Raft paper writes `log[]`.
    if (tokens[at]?.text === '[' && tokens[at]!.items.length === 0 && isAssignment(tokens[at + 1])) at++;
    while (isConnective(tokens[at])) at++;
    const isAssigned = isAssignment(tokens[at]);
    if (isAssigned) at++;
    const value = tokens[at];
    if (name === notation.list) {
      close();
      open = { name, words, value: [] };
      return at;
    }
    const isMissing = !value || isSeparator(value);
    if (isMissing && !isAssigned)
      throw new PasteError(words[0]!, `${quote(words)} has no value. Write a line as “${notation.example}”.`);
    // The value can be `Server 2`, or a command such as `x=1`.
    let end = isMissing ? at : at + 1;
    if (isWord(value, /^(?:server|node|replica|acceptor)$/i) && tokens[end]?.kind === 'number') end++;
    while (!isMissing && isSymbol(tokens[end], '=', '←') && tokens[end + 1]) end += 2;
    close({ name, words, value: tokens.slice(at, end) });
    return end;
  }

  for (let at = 0; at < tokens.length;) {
    const token = tokens[at]!;
    const next = tokens[at + 1];
    // A command can be any word, as in `2:down`.
    const isCommand = open.value.length > 1 && isSymbol(tokens[at - 1], ':', '=', '←') && token.gap === 0;
    const name = isCommand ? undefined : nameAt(tokens, at, notation);
    const denied = isNegation(token) ? nameAt(tokens, at + 1, notation) : undefined;
    const afterDenied = tokens[at + 1 + (denied?.length ?? 0)];
    if (denied && (!afterDenied || isSeparator(afterDenied) || afterDenied.kind === 'word')) {
      const words = tokens.slice(at, (at += 1 + denied.length));
      close({ name: denied.field, words, value: [symbolAt(token, '-')] });
      while (isWord(tokens[at], /^(?:any(?:thing|one)?|values?|proposals?)$/i)) at++;
    } else if (name) at = readNamed(at, name);
    else {
      if (isCommand) open.value.push(token);
      else if (isStatus(token)) close({ name: 'status', words: [], value: [token] });
      else if (isGroup(token) && holdsFields(token, open.value, tokens, notation))
        close(...fieldsOf(token.items, notation));
      else if (isWord(token, /^(?:at|in)$/i) && next?.kind === 'number')
        open.value.push(symbolAt(token, '@'));
      else if (!isConnective(token) && !(isWord(token, /^a$/) && isStatus(next))) open.value.push(token);
      at++;
    }
  }
  close();
  return fields;
}

/** A field that a node can have only once. */
export function onlyField(
  fields: readonly PastedField[],
  ...names: readonly FieldName[]
): PastedField | undefined {
  const [first, second] = fields.filter(({ name }) => names.includes(name));
  if (!first || !second) return first;
  const tokens = tokensOf(second);
  throw new PasteError(
    tokens[0]!,
    `${quote(tokens)} does not fit, because this node already has ${quote(tokensOf(first))}. Remove one of them, or correct the name.`,
  );
}
