/** The fenced blocks: do, check, predict, given, figure, challenge, and the task of a lesson. */
import type { Code } from 'mdast';
import { isTableRow } from '../figure/table.ts';
import { readAttributes } from './attributes.ts';
import type { ParseContext } from './context.ts';
import { idField } from './explicit-id.ts';
import { type FenceKind, reportUnclosed } from './fences.ts';
import type { Block, ScriptLine, TaskBlock } from '../lesson.ts';
import { readPrediction } from './question.ts';
import type { Report } from '../problem.ts';
import { readTask } from './task.ts';
import { LEADING_ARROW, plainScript, plainSpaces } from './typography.ts';
import { DIRECTIVE } from './script-match.ts';
import { figureBlock } from './figure.ts';
import { focusField } from './focus.ts';
import { withInvitations } from './your-move.ts';
import { readChallenge } from './challenge.ts';

/** A line longer than this is rejected. */
const MAX_LINE_LENGTH = 400;

const attributesOf: Readonly<Record<FenceKind, readonly string[]>> = {
  do: [],
  check: [],
  predict: ['pick', 'look', 'focus'],
  given: ['impossible'],
  figure: ['focus'],
  task: ['moves', 'only', 'show', 'focus', 'beside', 'routine'],
  challenge: ['moves', 'only', 'show', 'focus', 'routine', 'rule', 'flaw', 'nodes'],
};

/** Reads a fenced block of the lesson language. */
export function readFence(kind: FenceKind, code: Code, context: ParseContext): Block | TaskBlock {
  const { source, report } = context;
  const line = code.position?.start.line ?? 1;
  const opening = source[line - 1] ?? '';
  const nameAt = opening.toLowerCase().indexOf(kind) + 1;
  reportUnclosed(code, false, context);
  const info = code.meta ?? '';
  const { id, named } = readAttributes(
    info,
    line,
    Math.max(1, opening.indexOf(info, nameAt) + 1),
    attributesOf[kind],
    report,
  );
  if (id && (kind === 'check' || kind === 'figure'))
    report(line, id.column, `a ${kind} block cannot have an id`, `remove #${id.value}`);
  const explicit = idField(id, line, report);
  const lines = linesOf(code, source, line, report);
  if (lines.length === 0) report(line, 1, `this ${kind} block is empty`, 'fill it in or remove it');
  switch (kind) {
    case 'do':
      return { ...actionBlock(line, lines, report), ...explicit };
    case 'check':
      return { kind, line, claims: lines.map(cleanScript).filter(({ text }) => text !== '') };
    case 'figure':
      return figureBlock(
        line,
        lines,
        named.focus?.value.toLowerCase() === 'table' && lines.some(isTableRow)
          ? 'argument'
          : focusField(named.focus, line, report).focus,
      );
    case 'given':
      return {
        kind,
        line,
        lines: lines.map(cleanScript).filter(({ text }) => text !== ''),
        ...explicit,
        impossible: readYes(named.impossible, line, report),
      };
    case 'predict':
      return {
        ...explicit,
        ...readPrediction(lines, named.pick, line, context),
        ...(readYes(named.look, line, report) && { look: true }),
        ...focusField(named.focus, line, report),
      };
    case 'challenge':
      return {
        ...explicit,
        ...readChallenge(lines.map(cleanTaskLine), named, line, context),
        ...focusField(named.focus, line, report),
      };
    case 'task':
      return {
        ...explicit,
        ...readTask(lines.map(cleanTaskLine), named, line, context),
        ...focusField(named.focus, line, report),
        ...(readYes(named.beside, line, report) && { beside: true }),
      };
  }
}

/**
 * A block of actions. The word `montage` marks it as too busy to follow in detail, and `reveal` shows the open question's
 * answer. `stop` does nothing, so that a passage without actions can be a stop of its own.
 */
export function actionBlock(
  line: number,
  written: readonly ScriptLine[],
  report: Report,
): Extract<Block, { readonly kind: 'do' }> {
  const all = written.map(cleanScript);
  const has = (word: string): boolean => all.some(({ text }) => text.toLowerCase() === word);
  const lines = withInvitations(
    all.flatMap((one, i) =>
      one.text === '' || DIRECTIVE.test(one.text) ? [] : { ...one, written: written[i]!.text },
    ),
    report,
  );
  return {
    kind: 'do',
    line,
    lines,
    ...(has('montage') && { montage: true }),
    ...(has('reveal') && { reveal: true }),
  };
}

const TASK_ARROW = new RegExp(`^(?![èð?])${LEADING_ARROW}`, 'u');

export function cleanTaskLine(written: ScriptLine): ScriptLine {
  const text = plainSpaces(written.text).replace(TASK_ARROW, '=>').replace(/^≔/, ':=');
  if (text.startsWith('=>')) return cleanScript({ ...written, text });
  if (!/^(:=|never\s?:)/i.test(text)) return written;
  const [, claim = text, feedback = ''] = /^([^;#]*)(;.*)$/.exec(text) ?? [];
  return { ...written, text: cleanScript({ ...written, text: claim }).text + feedback };
}

function readYes(
  attribute: { value: string; column: number } | undefined,
  line: number,
  report: Report,
): boolean {
  if (attribute && attribute.value !== 'yes' && attribute.value !== 'no') {
    report(line, attribute.column, `"${attribute.value}" is neither yes nor no`, 'write yes or no');
  }
  return attribute?.value === 'yes';
}

/** The nonblank lines, with their source positions. */
function linesOf(code: Code, source: readonly string[], line: number, report: Report): readonly ScriptLine[] {
  return code.value.split('\n').flatMap((text, i): readonly ScriptLine[] => {
    if (text.trim() === '') return [];
    const at = line + 1 + i;
    if (text.length > MAX_LINE_LENGTH) {
      report(
        at,
        1,
        `this line has ${text.length} characters; the limit in a block is ${MAX_LINE_LENGTH}`,
        'shorten or split it',
      );
      return [];
    }
    const lead = (source[at - 1] ?? '').indexOf(text.trimStart());
    return [{ line: at, column: Math.max(0, lead) + 1, text: text.replace(/^[\s\p{Cf}]+/u, '').trim() }];
  });
}

/** Restores ASCII punctuation and removes a comment, which starts with `#` at the start of the line or after a space. */
export function cleanScript({ text, ...place }: ScriptLine): ScriptLine {
  return {
    ...place,
    text: plainScript(text)
      .replace(/(^|\s)#.*$/, '')
      .trim(),
  };
}
