/** Recognizes the name of a node at the start of a row. */
import { isGroup, isQuoted, textOf } from './groups.ts';
import { isRole, isStatus, nameAt, type Notation } from './notation.ts';
import { isAssignment, isNothing, isSymbol, isWord, type PasteToken, type Tokens } from './tokens.ts';

export interface Label {
  readonly text: string;
  readonly place: PasteToken;
  readonly number: number | undefined;
  /** `node` is unmistakable, like S1. `role` is like `leader`, and `other` is like `Alice:` or `(a)`. */
  readonly kind: 'node' | 'role' | 'other';
}

export interface LabeledTokens {
  readonly label: Label;
  readonly rest: Tokens;
}

const NODE = /^(?:server|node|replica|acceptor|acc|follower|backup|peer|process|[sanrf])_?\d{1,3}$/i;
const NODE_KIND = /^(?:server|node|replica|acceptor|peer|process)$/i;
const LETTER = /^[a-z]$/i;

export function labelOf(tokens: Tokens, kind: Label['kind']): Label {
  const text = textOf(tokens);
  const digits = /(?<![\d.])\d{1,3}$/.exec(text)?.[0];
  return { text, place: tokens[0]!, number: digits === undefined ? undefined : Number(digits), kind };
}

/** How many tokens a name such as `S1` or `Server 2` takes at a position, if there is one. */
export function nodeNameLength(tokens: Tokens, at: number): number {
  const [first, second] = [tokens[at], tokens[at + 1]];
  if (isWord(first, NODE)) return 1;
  if (isQuoted(first) && first!.items.length === 2 && nodeNameLength(first!.items, 0) === 2) return 1;
  if (isWord(first, NODE_KIND))
    return second?.kind === 'number' || isWord(second, LETTER) || isWord(second, NODE) ? 2 : 0;
  // Without the colon, the number in `follower 1 1 2` is an entry.
  return isRole(first) &&
    (second?.kind === 'number' || isWord(second, LETTER)) &&
    isSymbol(tokens[at + 2], ':') &&
    tokens[at + 3]?.gap !== 0
    ? 2
    : 0;
}

/** What follows a label, without the colon, arrow or dash between them. */
function afterMarker(tokens: Tokens): Tokens {
  const isMarker =
    isSymbol(tokens[0], ':', '=', '→', '.', ')') || (isSymbol(tokens[0], '-') && tokens.length > 1);
  return isMarker ? tokens.slice(1) : tokens;
}

export function splitLabel(tokens: Tokens, notation: Notation): LabeledTokens | undefined {
  const [first, second, third] = tokens;
  if (!first) return undefined;
  const take = (length: number, kind: Label['kind']): LabeledTokens => ({
    label: labelOf(length === 1 && isQuoted(first) ? first.items : tokens.slice(0, length), kind),
    rest: [...(isRole(first) ? [first] : []), ...afterMarker(tokens.slice(length))],
  });
  const length = nodeNameLength(tokens, 0);
  if (length > 0) return take(length, 'node');
  if (isStatus(first)) {
    const named = afterMarker(tokens.slice(1));
    const inner =
      isGroup(named[0]) && nodeNameLength(named[0]!.items, 0) > 0
        ? [...named[0]!.items, ...named.slice(1)]
        : named;
    const found = isStatus(inner[0]) ? undefined : splitLabel(inner, notation);
    if (found?.label.kind === 'node' || (found && isGroup(inner[0])))
      return { label: found.label, rest: [first, ...found.rest] };
    return isRole(first) ? take(1, 'role') : undefined;
  }
  if (isGroup(first))
    return first.text === '(' && first.items.length === 1 && isWord(first.items[0], LETTER)
      ? take(1, 'other')
      : undefined;
  if (first.kind === 'number') {
    const isListed = isSymbol(second, '.', ')') && third !== undefined;
    const isKey =
      isSymbol(second, ':') &&
      third !== undefined &&
      (isGroup(third) ||
        (third.gap > 0 &&
          (third.kind === 'number' || isNothing(third) || nameAt(tokens, 2, notation) !== undefined)));
    if (!isListed && !isKey) return undefined;
    const item = isListed ? splitLabel(tokens.slice(2), notation) : undefined;
    return item?.label.kind === 'node' ? item : take(1, 'other');
  }
  if (first.kind !== 'word') return undefined;
  const hasRole = isGroup(second) && isSymbol(third, ':');
  // A single letter is a name even if it also names a field, as in `B: (2, y)`.
  const isName = /^[A-Z]$/.test(first.text) || /^[a-h]$/.test(first.text) || !nameAt(tokens, 0, notation);
  if (isName && (isSymbol(second, ':') || hasRole)) return take(1, 'other');
  if (isWord(first, LETTER) && isSymbol(second, ')', '.')) return take(1, 'other');
  return isName && isAssignment(second) && isGroup(third) ? take(1, 'other') : undefined;
}

/** Whether two labels name the same node. */
export const isSameNode = (a: Label, b: Label): boolean =>
  a.kind !== 'role' &&
  (a.text.toLowerCase() === b.text.toLowerCase() ||
    (a.kind === 'node' &&
      b.kind === 'node' &&
      a.number !== undefined &&
      a.number === b.number &&
      a.text[0]!.toLowerCase() === b.text[0]!.toLowerCase()));
