/** Nests tokens by their brackets and quotes, and splits lists of tokens. */
import { isSeparator, isSymbol, PasteError, symbolAt, type PasteToken, type Tokens } from './tokens.ts';

const BRACKETS: Readonly<Record<string, string>> = {
  '(': ')',
  '[': ']',
  '{': '}',
  '⟨': '⟩',
  '<<': '>>',
  '<': '>',
};
const QUOTES: Readonly<Record<string, string>> = {
  '"': '"',
  "'": "'",
  '`': '`',
  '“': '”',
  '‘': '’',
  '„': '“',
};
const CLOSERS = { ...BRACKETS, ...QUOTES };
const MAX_DEPTH = 12;

export const isGroup = (token: PasteToken | undefined): boolean => token?.kind === 'group';
export const isQuoted = (token: PasteToken | undefined): boolean => isGroup(token) && token!.text in QUOTES;

/** Quotes around a single token mean nothing here, so they are removed. */
export function nest(tokens: Tokens): Tokens {
  const stack: { readonly opener?: PasteToken; readonly items: PasteToken[] }[] = [{ items: [] }];
  const add = (...items: Tokens): number => stack.at(-1)!.items.push(...items);
  const opener = (): PasteToken | undefined => stack.at(-1)!.opener;
  /** A quote or `<` without a partner is an ordinary symbol. */
  const abandonQuotes = (): void => {
    for (let open; (open = opener()) && (open.text in QUOTES || open.text === '<');) {
      const { items } = stack.pop()!;
      add(open, ...items);
    }
  };
  for (const token of tokens) {
    if (isSymbol(token, '\n')) abandonQuotes();
    const open = opener();
    if (open && isSymbol(token, CLOSERS[open.text]!)) {
      const { items } = stack.pop()!;
      add(
        open.text in QUOTES && items.length === 1
          ? { ...items[0]!, gap: open.gap }
          : { ...open, kind: 'group', items },
      );
    } else if (token.kind === 'symbol' && token.text in CLOSERS) {
      if (stack.push({ opener: token, items: [] }) > MAX_DEPTH)
        throw new PasteError(
          token,
          `Brackets can be nested at most ${MAX_DEPTH - 1} deep. Close the earlier ones.`,
        );
    } else add(token);
  }
  abandonQuotes();
  const open = opener();
  if (open) throw new PasteError(open, `“${open.text}” is not closed. Add “${CLOSERS[open.text]}”.`);
  return stack[0]!.items;
}

/** The tokens as they were written, apart from spacing and the spelling of symbols. */
export const textOf = (tokens: Tokens): string =>
  tokens
    .map(
      (token) =>
        (token.gap > 0 ? ' ' : '') +
        token.text +
        (isGroup(token) ? textOf(token.items) + CLOSERS[token.text] : ''),
    )
    .join('')
    .replace(/\s+/g, ' ')
    .trim();

export function quote(tokens: Tokens): string {
  const text = textOf(tokens);
  return `“${text.length > 120 ? `${text.slice(0, 120)}…` : text}”`;
}

export const flatten = (tokens: Tokens): Tokens =>
  tokens.flatMap((token) => (isGroup(token) ? flatten(token.items) : [token]));

export function split(tokens: Tokens, isBoundary: (token: PasteToken) => boolean): readonly Tokens[] {
  const parts: PasteToken[][] = [[]];
  for (const token of tokens)
    if (isBoundary(token)) parts.push([]);
    else parts.at(-1)!.push(token);
  return parts;
}

export const splitAt = (tokens: Tokens, ...symbols: readonly string[]): readonly Tokens[] =>
  split(tokens, (token) => isSymbol(token, ...symbols));

export const nonEmpty = (parts: readonly Tokens[]): readonly Tokens[] =>
  parts.filter(({ length }) => length > 0);

/** Removes punctuation from both ends. */
export function trim(tokens: Tokens): Tokens {
  const isContent = (token: PasteToken): boolean => !isSeparator(token) && !isSymbol(token, '.', ':', '/');
  return tokens.slice(Math.max(0, tokens.findIndex(isContent)), tokens.findLastIndex(isContent) + 1);
}

const joins = (token: PasteToken | undefined): boolean => isSymbol(token, ':', '=', '←', '@');

/** The items of a list, such as `2:X = 1`. Spaces and separators divide them, and an empty cell is a dash. */
export function phrasesOf(tokens: Tokens): readonly Tokens[] {
  const phrases: PasteToken[][] = [];
  trim(tokens).forEach((token, i, all) => {
    const previous = all[i - 1];
    if (isSeparator(token)) {
      if (token.text !== '\n' && isSymbol(previous, token.text)) phrases.push([symbolAt(token, '-')]);
      return;
    }
    const isAttached =
      joins(token) || joins(previous) || (token.gap === 0 && !(isGroup(token) && isGroup(previous)));
    if (previous && !isSeparator(previous) && isAttached) phrases.at(-1)!.push(token);
    else phrases.push([token]);
  });
  return phrases;
}

/** The members of a tuple. If it has commas, a member can be several words. */
export const membersOf = ({ items }: PasteToken): readonly Tokens[] =>
  trim(items).some(isSeparator) ? nonEmpty(split(items, isSeparator)) : phrasesOf(items);

/** A command or value as one word, in the form that the grid takes. */
export const wordOf = (tokens: Tokens): string =>
  textOf(tokens.length === 1 && isQuoted(tokens[0]) ? tokens[0]!.items : tokens)
    .replace(/ ?([=←→]) ?/g, (_, symbol: string) => (symbol === '→' ? '=' : symbol))
    .replace(/[ (,_]+/g, '-')
    .replace(/\)$/, '');
