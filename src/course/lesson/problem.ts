/** Diagnostics for lessons. */

/** An error or warning with an optional remedy. Lines and columns count from 1. */
export interface Problem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
  readonly hint?: string;
  /** An automatic fix: text to insert above a line. */
  readonly insert?: { readonly line: number; readonly text: string };
}

/** Receives problems as they are found. */
export type Report = (line: number, column: number, message: string, hint?: string) => void;

export function problemAt(line: number, column: number, message: string, hint?: string): Problem {
  return { line, column, message, ...(hint !== undefined && { hint }) };
}

/** Problems in reading order. */
export function inOrder(problems: readonly Problem[]): readonly Problem[] {
  return [...problems].sort((a, b) => a.line - b.line || a.column - b.column);
}

/** One line for a terminal or an overlay: `file:line:col  message   hint: …`. */
export function problemLine(file: string, { line, column, message, hint }: Problem): string {
  return `${file}:${line}:${column}  ${message}${hint === undefined ? '' : `   hint: ${hint}`}`;
}
