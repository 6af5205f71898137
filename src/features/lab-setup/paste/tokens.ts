/** Splits pasted text into tokens that remember their place. */

export interface PasteToken {
  readonly kind: 'number' | 'word' | 'symbol' | 'comment' | 'group';
  /** For a group, its opening bracket. */
  readonly text: string;
  readonly line: number;
  readonly column: number;
  /** The number of spaces before it. */
  readonly gap: number;
  /** What a group contains. */
  readonly items: Tokens;
}

export type Tokens = readonly PasteToken[];

/** Text that cannot be read. The message gives the place and a remedy. */
export class PasteError extends Error {
  constructor({ line, column }: PasteToken, message: string) {
    super(`Line ${line}, column ${column}: ${message}`);
  }
}

const TOKEN = new RegExp(
  [
    String.raw`(?<space>[^\S\n\t]+)`,
    // Code fences, a spreadsheet's separator line, Markdown's bold, and LaTeX that only formats.
    String.raw`(?<markup>\x60{3}\w*|^sep=.$|\*\*|\$|\\\\|\\hline|#(?=\d)|(?<=[\p{L}\d])['’]s\b)`,
    String.raw`(?<comment>(?<!\S)(?:#|\/\/|\\\*).*)`,
    String.raw`(?<number>(?:(?<![\p{L}\d)\]])-)?\d+(?:\.\d+)*)`,
    String.raw`(?<word>n\/a\b|\p{L}+n['’]t\b|(?<!['‘])v['′’]|\p{L}[\p{L}\p{M}\d_]*(?:(?:-(?=\p{L})|(?<=\d)\.(?=\d))[\p{L}\d_]+)*)`,
    String.raw`\|->|<<|>>|(?<!, ?)->|<-(?!1\s*,)|:>|:=|=>|@@|\/\\|\\[a-z]+|\.{3}|[^]`,
  ].join('|'),
  'gimu',
);

/** Each symbol with its other spellings. */
const SPELLINGS: Readonly<Record<string, string>> = {
  '=': '|-> :> := => ↦',
  '→': '-> ⇒ \\to \\rightarrow',
  '←': '<- \\gets \\leftarrow',
  ',': '@@ /\\ ∧ 、',
  '|': '│ ┃ ║ &',
  '-': '– — − _ ∅ ⊥ \\bot \\perp \\emptyset',
  '⟨': '〈 \\langle',
  '⟩': '〉 \\rangle',
};
const SYMBOLS = new Map(
  Object.entries(SPELLINGS).flatMap(([symbol, others]) => others.split(' ').map((other) => [other, symbol])),
);

export function tokenize(pasted: string): Tokens {
  const text = pasted
    // Normalization would turn 1² into 12.
    .replace(/(?<=\d)(?=[²³¹⁰-⁹₀-₉])/g, '^')
    .normalize('NFKC')
    .replace(/\p{Cf}/gu, '')
    .replace(/\r\n?|[\u0085\u2028\u2029]/g, '\n');
  const tokens: PasteToken[] = [];
  let [line, lineStart, gap] = [1, 0, 1];
  for (const { 0: source, index, groups = {} } of text.matchAll(TOKEN)) {
    if (groups.space) gap += source.length;
    if (groups.space ?? groups.markup) continue;
    const kind = (['comment', 'number', 'word'] as const).find((name) => groups[name]) ?? 'symbol';
    tokens.push({
      kind,
      text: SYMBOLS.get(source) ?? source,
      line,
      column: index - lineStart + 1,
      gap,
      items: [],
    });
    gap = source === '\n' || source === '\t' ? 1 : 0;
    if (source === '\n') [line, lineStart] = [line + 1, index + 1];
  }
  return tokens;
}

/** A symbol that the text implies, such as the dash of an empty cell. */
export const symbolAt = (place: PasteToken, text: string): PasteToken => ({
  ...place,
  kind: 'symbol',
  text,
  gap: 1,
  items: [],
});

export const isSymbol = (token: PasteToken | undefined, ...symbols: readonly string[]): boolean =>
  token?.kind === 'symbol' && symbols.includes(token.text);

export const isWord = (token: PasteToken | undefined, pattern: RegExp): boolean =>
  token?.kind === 'word' && pattern.test(token.text);

export const isSeparator = (token: PasteToken | undefined): boolean =>
  isSymbol(token, ',', ';', '|', '\t', '\n');

/** The symbols between a name and its value. */
export const isAssignment = (token: PasteToken | undefined): boolean => isSymbol(token, ':', '=');

export const isNothing = (token: PasteToken | undefined): boolean =>
  isSymbol(token, '-') ||
  isWord(token, /^(?:empty|none|null|nil|nothing|nobody|undefined|bot|bottom|blank|n\/a|ø)$/i) ||
  (token?.kind === 'group' && token.items.length <= 1 && token.items.every(isNothing));
