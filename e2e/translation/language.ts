/** An invented language that keeps the English words, so that a test can translate it back. */

export interface InventedLanguage {
  /** Begins each text that was translated in one piece. It is invisible, and Playwright's locators ignore it. */
  readonly start: string;
  /** Translates a sentence, given as the texts between its tags. */
  translate(pieces: readonly string[]): string[];
  /** Takes a piece's last word out, to be put at the end of the sentence like a German verb. */
  postpone(piece: string): { readonly rest: string; readonly gap: string; readonly word: string };
  toEnglish(text: string): string;
}

/** `growth` is the fraction by which words get longer. Runs in the page. */
export function inventLanguage(growth: number): InventedLanguage {
  const start = '\u200b';
  return {
    start,
    translate(pieces) {
      const first = pieces.findIndex((piece) => piece.trim() !== '');
      return pieces.map((piece, i) =>
        (i === first ? piece.replace(/\S/, `${start}$&`) : piece).replace(
          /[A-Za-z]{3,}/g,
          (word) => word + 'ë'.repeat(Math.ceil(word.length * growth)),
        ),
      );
    },
    postpone(piece) {
      const at = piece.search(/\S*\s*$/);
      return { rest: piece.slice(0, at), gap: '\u2061', word: `\u2062 ${piece.slice(at)}\u2063` };
    },
    toEnglish: (text) => text.replace(/\u2061(.*?)\u2062 (.*?)\u2063/gs, '$2$1').replace(/[\u200bë]/g, ''),
  };
}
