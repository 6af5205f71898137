/** Distinguishes the fenced blocks of the lesson language from code that is only displayed. */
import type { Code, Literal } from 'mdast';
import { didYouMean } from '../../../engine/spelling.ts';
import type { ParseContext } from './context.ts';

const kinds = ['do', 'check', 'predict', 'given', 'figure', 'task', 'challenge'] as const;

/** The name of a block of the lesson language. */
export type FenceKind = (typeof kinds)[number];

/** The kind of block that a fence names; undefined for code. */
export const fenceKind = (name: string | null | undefined): FenceKind | undefined =>
  kinds.find((kind) => kind === name?.toLowerCase());

/** Always displayed as code, however much the name or the content resembles a block. */
const LITERAL =
  /^(text|txt|plain|plaintext|pseudo|pseudocode|markdown|md|go|d|dot|dos|io|docker|dockerfile|tasm)$/i;

/** Reports a code block that was probably meant as a block of the lesson language. */
export function reportMisnamed(code: Code, { source, matcher, report, notice }: ParseContext): void {
  const line = code.position?.start.line ?? 1;
  const name = code.lang ?? '';
  if (LITERAL.test(name)) return;
  const column = (source[line - 1] ?? '').indexOf(name) + 1;
  if (fenceKind(name)) {
    report(
      line,
      column,
      `a ${name} block cannot be inside a list or quote`,
      'remove the indentation or > before its lines',
    );
    return;
  }
  const word = /[a-z]+/i.exec(name)?.[0].toLowerCase() ?? '';
  // A lesson may display code under a name that resembles `figure`, such as `fixture`.
  const reserved = kinds.filter((kind) => kind !== 'figure' && kind !== 'challenge');
  const suggestion = word === '' ? undefined : didYouMean(word.replace(/ion$/, ''), reserved);
  const isScript = (text: string): boolean =>
    fenceKind(text) === 'predict' ||
    /^[-*]\s+\[[ xX]\]|^:=|^[A-Z]\d+ .*\bterm \d+ :/.test(text) ||
    matcher.isAction(text.replace(/^=>/, '')) ||
    matcher.isClaim(text);
  const lines = code.value
    .split('\n')
    .map((text) => text.trim())
    .filter((text) => /^[^#]/.test(text));
  const script = lines.filter(isScript);
  const isLikely = (evidence: readonly string[]): boolean =>
    suggestion !== undefined || evidence.length * 4 > lines.length;
  if (!isLikely(script)) return;
  const say = isLikely(script.filter((text) => !matcher.mayBeCode(text))) ? report : notice;
  say(
    line,
    column,
    name === '' ? 'this block has no name' : `unknown block "${name}"`,
    suggestion ??
      (word === '' ? undefined : didYouMean(word, kinds)) ??
      'write ```do, ```check, ```predict, ```given, ```figure, ```challenge or ```task, or ```text to display it as code',
  );
}

/** Reports a block without a closing fence, which absorbs everything up to the next fence or the end of the file. */
export function reportUnclosed(block: Literal, isLiteral: boolean, { source, report }: ParseContext): void {
  const { line = 1, column = 1 } = block.position?.start ?? {};
  const marker = /^(`{3,}|~{3,}|\${2,})/.exec((source[line - 1] ?? '').slice(column - 1))?.[0];
  if (marker === undefined) return;
  const absorbed = block.value
    .split('\n')
    .findIndex((text) => (isLiteral ? text.startsWith(marker) : /^\s{0,3}(`{3,}|~{3,}|## )/.test(text)));
  const end = block.position?.end.line ?? line;
  const hint = `end it with a line that contains only ${marker}`;
  if (absorbed >= 0) report(line, 1, `this block is not closed before line ${line + 1 + absorbed}`, hint);
  else if (end === line || !(source[end - 1] ?? '').replace(/^[\s>]*/, '').startsWith(marker))
    report(line, 1, 'this block is never closed', hint);
}
