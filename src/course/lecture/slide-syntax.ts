/** Translates the math and images of other slide tools, and points out what remains. Line numbers are preserved. */
import { IMAGE_TAG, imageTagAsMarkdown } from '../lesson/files/image-tags.ts';
import { maskLiterals } from '../lesson/parser/markdown.ts';
import { fenceAfter, type OpenFence } from '../lesson/parser/open-fence.ts';
import type { Report } from '../lesson/problem.ts';

const UNSUPPORTED: readonly (readonly [pattern: RegExp, message: string, hint: string])[] = [
  [
    /(?<!\\)<(?:\/[a-z][a-z\d-]*>|(?:img|iframe|video|div|span|a)(?:\s+[\w-]+=|\s*$))/i,
    'this HTML is shown as text',
    'use Markdown, such as **bold** or ![description](image.png)',
  ],
  [
    /^\s*:{3,}\s*[^\s:]/,
    'this ::: block is shown as text',
    'remove its ::: lines; only ::: notes is supported',
  ],
  [/(?<!\\)\\\(/, 'this formula is shown as text', 'close it in the same line, or write $…$ around it'],
  [
    /(?<!\\)\{[^{}]*\b(?:step|lab|practice|page)=/,
    'these braces are shown as text and add no item',
    'in a file, put them at the end of a ## heading; in the builder, use the Add buttons',
  ],
];

/** Replaces the matches that are outside code spans and formulas. */
function replaceInProse(line: string, pattern: RegExp, replacement: (found: string) => string): string {
  const masked = maskLiterals(line);
  return line.replace(pattern, (found, at: number) => (masked[at] === line[at] ? replacement(found) : found));
}

/** Maps the lines outside fenced code and formulas. */
function mapProse(
  lines: readonly string[],
  change: (line: string, index: number) => string,
): readonly string[] {
  let fence: OpenFence | undefined;
  let isInFormula = false;
  return lines.map((line, i) => {
    const before = fence;
    fence = fenceAfter(fence, line);
    if (before ?? fence) return line;
    const changed = isInFormula && line.trim() !== '\\]' ? line : change(line, i);
    if (changed.trim() === '$$') isInFormula = !isInFormula;
    return changed;
  });
}

/** Converts image tags and displayed formulas. Within a line, `\[1\]` is Markdown for plain brackets. */
export const withMarkdownBlocks = (lines: readonly string[]): readonly string[] =>
  mapProse(lines, (line) =>
    /^\s*(?:\\\[|\\\]|\\\[(?:(?!\\\]).)*\\\])\s*$/.test(line)
      ? line.replace(/(?<=^\s*)\\\[|\\\](?=\s*$)/g, () => '$$')
      : replaceInProse(line, IMAGE_TAG, imageTagAsMarkdown),
  );

/** Converts `\(…\)`. Two dollars keep every column in place, and cannot pair with the dollar of a price. */
export const withMarkdownMath = (lines: readonly string[], notice: Report): readonly string[] =>
  mapProse(lines, (line, i) => {
    const changed = replaceInProse(line, /(?<!\\)\\\(.+?\\\)/g, (found) => `$$${found.slice(2, -2)}$$`);
    for (const [pattern, message, hint] of UNSUPPORTED) {
      const found = pattern.exec(maskLiterals(changed));
      if (found) notice(i + 1, found.index + 1, message, hint);
    }
    return changed;
  });
