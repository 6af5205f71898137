/** A `figure` block. Its lines are read later, against the run. */
import type { FigureBlock, ScriptLine } from '../lesson.ts';
import { isDrawn, isTableRow } from '../figure/table.ts';
import type { Picture } from '../picture.ts';
import { plainScript, plainSpaces } from './typography.ts';
import { joinLines } from './line-breaks.ts';

/** `article` is a caption too, and puts the picture into the article and the handout. */
const CAPTION = /^(caption|article):?\s+"?(.*?)"?$/i;

/** Like an action, except that a label keeps its punctuation and may contain `#`. */
export function cleanFigureLine({ text, ...place }: ScriptLine): ScriptLine {
  if (text.startsWith('|')) return { ...place, text: plainSpaces(text) };
  const plain = text
    .split(/["“”„«»]/)
    .map((part, i) => (i % 2 === 0 ? plainScript(part) : part))
    .join('"');
  return { ...place, text: plain.replace(/("[^"]*")|(?:^|\s)#.*/g, '$1').trim() };
}

const countOf = (lines: readonly ScriptLine[], start: string): number =>
  lines.filter(({ text }) => new RegExp(`^${start}\\s`, 'i').test(text)).length;

function pictureFor(lines: readonly ScriptLine[]): Picture | undefined {
  if (countOf(lines, '(\\w+:\\s*)?(any|suppose)') > 0 || lines.some(isTableRow)) return 'argument';
  return countOf(lines, '(\\w+:\\s*)?timer') > 0 ? 'sequence' : undefined;
}

function formOf(lines: readonly ScriptLine[]): FigureBlock['form'] {
  if (lines.some(isTableRow)) return isDrawn(lines) ? undefined : 'words';
  return countOf(lines, '(\\w+:\\s*)?run') > 0 ? 'runs' : undefined;
}

export function figureBlock(
  line: number,
  written: readonly ScriptLine[],
  named: Picture | undefined,
): FigureBlock {
  const all = written.map(cleanFigureLine).filter(({ text }) => text !== '');
  const lines = all.filter(({ text }) => !CAPTION.test(text));
  const [caption, article] = ['caption', 'article'].map((key) =>
    joinLines(
      all.flatMap(({ text }) => {
        const [, name, words] = CAPTION.exec(text) ?? [];
        return name?.toLowerCase() === key ? words! : [];
      }),
    ),
  );
  const focus = named ?? pictureFor(lines);
  const form = named === 'argument' ? undefined : formOf(lines);
  return {
    kind: 'figure',
    line,
    lines,
    ...(caption && { caption }),
    ...(article && { article }),
    ...(form && { form }),
    ...(focus && { focus }),
  };
}
