/** Reports lines that would be shown as prose although they were probably meant as syntax. */
import { afterArrows } from './action-lines.ts';
import type { ScanContext } from './context.ts';
import { NOTE_LABEL } from './foreign-notes.ts';
import { maskLiterals } from './markdown.ts';

type Check = readonly [level: 'report' | 'notice', pattern: RegExp, message: string, hint: string];

const checks: readonly Check[] = [
  [
    'notice',
    /\s\{#[\w-]+\}\s+(?!\{focus=)\S/,
    'this id is shown as text',
    'move it to the end of the paragraph',
  ],
  [
    'notice',
    /\s\{(#[\w-]+ )?focus=[\w-]+\}\s+(?!\{#)\S/,
    'this focus is shown as text',
    'move it to the end of the paragraph',
  ],
  [
    'report',
    /^\s*(?:[`'‘’´"“”~｀\\]{2,6}|`)\s*(do|check|predict|given|task)(\s+(#|\w+=)\S+)*\s*$/i,
    'this block does not start with three backticks',
    'write ``` before its name, and again on the line that ends it',
  ],
  [
    'notice',
    /(?<=\s)##\s+\S/,
    'this ## is shown as text and does not start a step',
    'move it to the start of its own line',
  ],
  [
    'notice',
    /^(#\p{L}|\\##\s)/u,
    'this line is shown as text and does not start a step',
    'start a step with ## and a space',
  ],
  [
    'report',
    /\{(#[\w-]+\s+)?(fig=["“]|time=\d+[ms]\b|skip=yes|show=\w)[^{}]*\}\s*$/,
    'step attributes appear outside a heading',
    'write the whole heading on one line that starts with ##',
  ],
  [
    'report',
    /^\s*(\\>|&gt;)?\s*\[!(speaker|ask|key)\]/i,
    'this note is not in a quote',
    'start each of its lines with >',
  ],
  [
    'notice',
    /^\s*[-*]\s+\[[xX]\]\s/,
    'this option is outside a question and is shown as a list item',
    'put the question and its options in a ```predict block',
  ],
  [
    'report',
    /(?<!\\)<(\/[a-z][a-z\d]*>|(img|script|iframe|video|div|span|a)\s+[\w-]+=)/i,
    'HTML is not supported',
    'use Markdown, or put the tag in `backticks` to show it as text',
  ],
  ['notice', /\\\(.*\\\)|^\s*\\\[\s*$/, 'this formula is shown as text', 'write $…$ or $$…$$ around math'],
  [
    'notice',
    NOTE_LABEL,
    'this note is shown to students',
    'start it with > [!speaker] to make it private, or write **Note:** if it is meant for them',
  ],
  ['notice', /^\[\^[^\]]+\]:/, 'footnotes are not supported', 'move the text into the paragraph or a note'],
  [
    'notice',
    /\ufffd|Ã[\u00a0-\u00bf]|â€/,
    'this line contains characters that were saved in the wrong encoding',
    'retype them, and save the file as UTF-8',
  ],
];

/** Checks a line that is neither a heading nor part of a fenced block. */
export function reportStraySyntax(text: string, line: number, context: ScanContext): void {
  const { matcher, report, notice } = context;
  const masked = maskLiterals(text);
  for (const [level, pattern, message, hint] of checks) {
    const found = pattern.exec(masked);
    if (found) context[level](line, found.index + 1, message, hint);
  }
  if (/^\s*[>|]/.test(text)) {
    const after = afterArrows(text.replaceAll(/\|\s*(?=\||$)/g, ''));
    const isQuote = /^\s*>/.test(text);
    // A formatter pulls an action into the quote or table that directly precedes it.
    const isMoved = /^[\s>|]*=>|[.!?]\s=>/.test(masked) && after.some(matcher.isAction);
    if (isMoved || (isQuote && after.length > 0 && masked.includes('=>')) || after.some(matcher.isAction))
      (isMoved ? report : notice)(
        line,
        1,
        `an action inside a ${isQuote ? 'quote' : 'table'} does not run`,
        'move it to its own line after a blank line, or write \\=> to show it as text',
      );
  }
  const bare = text.replace(/^\s*[=>≥]?\s*/, '').trim();
  if (/^([a-z]+\s.*\d|settle$)/i.test(bare) && matcher.isAction(bare))
    notice(line, 1, `"${bare}" is shown as text and does not run`, 'start the line with => to run it');
}
