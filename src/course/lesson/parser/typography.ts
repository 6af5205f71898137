/** Reverses the substitutions that word processors make, where they would change the syntax of a lesson. */

/** Normalizes line endings and accents, and removes invisible characters that carry no meaning. */
export const normalizeText = (text: string): string =>
  text
    .replace(/\r{1,2}\n|[\r\v\f\u0085\u2028\u2029]/g, '\n')
    .replace(/[\u00ad\u200b\u2060\ufeff]/g, '')
    // Control characters, including terminal color codes.
    .replace(/(?![\t\n])\p{Cc}(\[[\d;]*m)?/gu, '')
    .normalize('NFC');

/** Replaces special spaces, and removes joiners and direction marks. Prose needs those, so apply this to syntax only. */
export const plainSpaces = (text: string): string => text.replace(/\p{Zs}/gu, ' ').replace(/\p{Cf}/gu, '');

/** An action or a claim in ASCII punctuation. U+F0E0 is the Wingdings arrow that Word substitutes for `-->`. */
export const plainScript = (text: string): string =>
  plainSpaces(text)
    // Other dashes stay, because claims use them for an empty value or a range.
    .replace(/[‐‑]|[–—−](?=>)|(?<=\b(?:cut|heal) +\S+ +|SW)[–—−]/gi, '-')
    .replace(/[→⟶➔➝\uf0e0]|--?(?:\\?>|&gt;)/g, '->')
    .replace(/[“”„«»]/g, '"')
    .replace(/^((?:=>|:=)?\s*)(Both:|Beside:|Given |Settle$|Begin again$)/, (start) => start.toLowerCase());

/** Normalizes the indentation and the list, quote or heading marker at the start of a line. */
export const plainLineStart = (line: string): string =>
  line
    .replace(/^[\s\p{Cf}]*(?:$|(?:[#>*+`~|•–—-]|\d+[.)])[\s\p{Cf}#>]*)/u, plainSpaces)
    .replace(/^(\s*)[•◦▪\uf0b7]\s+/, '$1- ');

/** The pattern of `=>` and of what editors and converters turn it into. */
export const ARROW = String.raw`(?:(?<!\\)==?>|\\?=\\>|=&gt;|＝＞|[⇒⟹⇨➔➜\uf0e8\uf0f0])`;

/** Arrows that count only at the start of a line. "è" and "ð" are Word's Wingdings arrows without their font. */
export const LEADING_ARROW = String.raw`(?:${ARROW}|= >|[-–—]{1,2}>|[→⟶\uf0e0]|[èð?](?=\s))`;
