/** Reads the lecturer's own questions: `predict` blocks as in a lesson, but with no simulation to answer them. */
import type { Code } from 'mdast';
import { withQuestionIds } from '../lesson/ids/assign-ids.ts';
import type { Option, Prediction } from '../lesson/lesson.ts';
import { readFence } from '../lesson/parser/blocks.ts';
import type { ParseContext } from '../lesson/parser/context.ts';
import { parseMarkdown } from '../lesson/parser/markdown.ts';
import { plainSpaces } from '../lesson/parser/typography.ts';
import type { Report } from '../lesson/problem.ts';
import type { QuestionBlock } from './question-blocks.ts';

export const QUESTION_LIMITS = {
  /** More do not fit below a slide. */
  options: 10,
  perItem: 10,
} as const;

export type QuestionContext = Omit<ParseContext, 'source'>;

/** The block's lines, taken out of the quote or list that it may be in. */
function unnested({ lines: [opening = '', ...rest] }: QuestionBlock): readonly string[] {
  const indentation = /^\s*>/.test(opening) ? /^[\s>]+/ : /^\s+(?=```|~~~)/;
  return [plainSpaces(opening).replace(/^[^`~]+/, ''), ...rest.map((line) => line.replace(indentation, ''))];
}

function readQuestion(block: QuestionBlock, context: QuestionContext): Prediction {
  const { report, notice } = context;
  const source = [...new Array<string>(block.start).fill(''), ...unnested(block)];
  const code = parseMarkdown(source.join('\n')).children[0] as Code;
  const question = readFence('predict', code, { ...context, source }) as Prediction;
  const { line, pick, options } = question;
  if (pick === 'node' || pick === 'log')
    report(line, 1, `pick=${pick} needs a lesson`, 'remove it, or write pick=many');
  const excess = options[QUESTION_LIMITS.options];
  if (excess)
    report(excess.line, 1, `a question has at most ${QUESTION_LIMITS.options} options`, 'remove some');
  const unchecked = ({ claim, possible: _, ...option }: Option): Option => {
    if (claim)
      notice(
        claim.line,
        claim.column,
        'only a lesson checks the claim after :=, so it is ignored',
        'remove it, or write :\\= to show these characters',
      );
    return option;
  };
  return { ...question, unscripted: true, options: options.map(unchecked) };
}

/** One question for each block, with ids that are unique among them. Errors are reported at the lines of the text. */
export const readQuestions = (
  blocks: readonly QuestionBlock[],
  context: QuestionContext,
): readonly Prediction[] =>
  withQuestionIds(
    blocks.map((block) => readQuestion(block, context)),
    context.report,
  );

/** The questions that can be asked. One with an error is left out, because its answer may be wrong or showing. */
export function askedQuestions(
  blocks: readonly QuestionBlock[],
  context: QuestionContext,
): readonly Prediction[] {
  const { perItem } = QUESTION_LIMITS;
  const excess = blocks[perItem];
  if (excess)
    context.report(
      excess.start + 1,
      1,
      `an item has at most ${perItem} questions`,
      'move the rest to a new slide',
    );
  const faulty: number[] = [];
  const report: Report = (line, ...rest) => {
    faulty.push(line);
    context.report(line, ...rest);
  };
  return readQuestions(blocks.slice(0, perItem), { ...context, report }).filter((_, i) => {
    const { start, lines } = blocks[i]!;
    return !faulty.some((line) => line > start && line <= start + lines.length);
  });
}
