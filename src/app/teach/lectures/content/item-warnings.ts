/** Words the problems in an item's text and notes for the builder. */
import { questionBlocksIn } from '../../../../course/lecture/question-blocks.ts';
import type { SlideText } from '../../../../course/lecture/slide-text.ts';
import type { Problem } from '../../../../course/lesson/problem.ts';

const said = ({ message, hint }: Problem): string => `${message}${hint === undefined ? '' : `; ${hint}`}.`;

/** The builder does not show a question's lines, so a problem in one names the question instead. */
export function warningsOf(
  field: 'Text' | 'Notes',
  { problems, notices }: Pick<SlideText, 'problems' | 'notices'>,
  textWithQuestions = '',
): readonly string[] {
  const blocks = questionBlocksIn(textWithQuestions);
  return [...problems, ...notices].map((problem) => {
    const { line } = problem;
    const number = 1 + blocks.findIndex(({ start, lines }) => line > start && line <= start + lines.length);
    if (number === 0) return `${field}, line ${line}: ${said(problem)}`;
    return problems.includes(problem)
      ? `Question ${number} is not asked: ${said(problem)} Edit question can correct it.`
      : `Question ${number}: ${said(problem)}`;
  });
}
