/** Converts the Markdown of a slide or note, in the dialect of lessons. */
import type { RootContent } from 'mdast';
import { messageOf } from '../../engine/words.ts';
import { extractImages } from '../lesson/files/image-data.ts';
import type { Prediction } from '../lesson/lesson.ts';
import { imageBudget, tooLong } from '../lesson/limits.ts';
import type { ParseContext } from '../lesson/parser/context.ts';
import { startOf } from '../lesson/parser/inline.ts';
import { definitionsIn, parseMarkdown } from '../lesson/parser/markdown.ts';
import { passagesOf } from '../lesson/parser/prose.ts';
import { scriptMatcher } from '../lesson/parser/script-match.ts';
import { plainLineStart } from '../lesson/parser/typography.ts';
import { type Problem, problemAt, type Report } from '../lesson/problem.ts';
import type { Prose } from '../lesson/rich-text.ts';
import type { Lecture } from './lecture.ts';
import { questionBlocksIn, withoutQuestions } from './question-blocks.ts';
import { askedQuestions } from './slide-questions.ts';
import { withMarkdownBlocks, withMarkdownMath } from './slide-syntax.ts';

export interface SlideText {
  readonly prose: Prose;
  readonly questions: readonly Prediction[];
  /** Parts that are not shown. */
  readonly problems: readonly Problem[];
  /** Parts that may not be shown as intended. */
  readonly notices: readonly Problem[];
}

const withPlainCode = (node: RootContent): RootContent =>
  'children' in node
    ? ({ ...node, children: node.children.map(withPlainCode) } as RootContent)
    : node.type === 'code' && node.lang !== 'math'
      ? { ...node, lang: 'text' }
      : node;

/** Slides may have subheadings and any code. A rule divides slides only in a file. */
function adapted(node: RootContent, notice: Report): readonly RootContent[] {
  if (node.type === 'thematicBreak') {
    notice(...startOf(node), 'this rule is not shown', 'remove it, or choose Add slide for what follows');
    return [];
  }
  if (node.type === 'heading')
    return [{ type: 'paragraph', children: [{ type: 'strong', children: node.children }] }];
  return [withPlainCode(node)];
}

function noticeMisplaced(markdown: string, asks: boolean, notice: Report): void {
  const blocks = questionBlocksIn(markdown);
  for (const { start } of asks ? [] : blocks)
    notice(
      start + 1,
      1,
      'a question cannot be asked here, so this block is not shown',
      'move it to the text of a slide, page or lab moment',
    );
  if (!asks || !blocks[0]) return;
  const { start } = blocks[0];
  const below = withoutQuestions(markdown)
    .split('\n')
    .findIndex((line, i) => i > start && line.trim() !== '');
  if (below >= 0)
    notice(
      below + 1,
      1,
      'text below a question is shown before its answer',
      'move it above the question, or into the question as its explanation, after Why:',
    );
}

/** Never throws. `asks` says whether the text may have questions. */
export function readSlideText(
  markdown: string,
  { definitions, lang }: Pick<Lecture, 'definitions' | 'lang'>,
  asks = false,
): SlideText {
  const problems: Problem[] = [];
  const notices: Problem[] = [];
  const nothing = { prose: [], questions: [], notices };
  const long = tooLong(markdown);
  if (long || markdown === '') return { ...nothing, problems: long ? [long] : [] };
  const defined = Object.entries(definitions).map(([label, url]) => `[${label}]: ${url}`);
  const notice: Report = (...found) => notices.push(problemAt(...found));
  noticeMisplaced(markdown, asks, notice);
  const { text, restore } = extractImages(
    [
      withMarkdownBlocks(withoutQuestions(markdown).split('\n')).join('\n'),
      ...(/\[|<img/i.test(markdown) ? defined : []),
    ].join('\n\n'),
  );
  const source = text.split('\n').map(plainLineStart);
  try {
    const tree = parseMarkdown(withMarkdownMath(source, notice).join('\n'));
    const context: ParseContext = {
      report: (...found) => problems.push(problemAt(...found)),
      notice,
      matcher: scriptMatcher([], []),
      source,
      definitions: definitionsIn(tree),
      restoreImages: imageBudget(restore),
      lang,
    };
    const prose = passagesOf(
      tree.children.flatMap((node) => adapted(node, notice)),
      context,
    );
    return {
      prose,
      questions: asks ? askedQuestions(questionBlocksIn(markdown), context) : [],
      problems,
      notices,
    };
  } catch (error) {
    return { ...nothing, problems: [problemAt(1, 1, `this text cannot be shown: ${messageOf(error)}`)] };
  }
}
