/** What the parts of the parser share while they read one lesson. */
import type { Report } from '../problem.ts';
import type { ScriptMatcher } from './script-match.ts';

/** Available before the Markdown is parsed. */
export interface ScanContext {
  /** Reports an error. */
  readonly report: Report;
  /** Reports text that may have been read differently from what its author intended. */
  readonly notice: Report;
  readonly matcher: ScriptMatcher;
}

/** Available while the Markdown tree is converted. */
export interface ParseContext extends ScanContext {
  /** The lines that the tree was parsed from. Line numbers match the file. */
  readonly source: readonly string[];
  /** The URLs of `[label]: url` definitions, by lowercase label. */
  readonly definitions: ReadonlyMap<string, string>;
  /** Puts embedded image data back in place of its placeholders. */
  readonly restoreImages: (text: string) => string;
  readonly lang: string;
  /** The text in a block stays Markdown, for a form that edits it. */
  readonly keepsMarkup?: true;
}
