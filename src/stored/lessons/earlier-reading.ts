/**
 * A lesson does not say which release it was written for, and some of today's syntax was plain text in earlier ones. If a lesson
 * passes only with that syntax read as text, it is read that way, and its errors become warnings.
 */
import { allSteps, type Block, type Lesson } from '../../course/lesson/lesson.ts';
import { withLiteralArrows } from '../../course/lesson/parser/action-lines.ts';
import { fenceKind } from '../../course/lesson/parser/fences.ts';
import { fenceAfter, type OpenFence } from '../../course/lesson/parser/open-fence.ts';
import type { Parsed } from '../../course/lesson/parser/parse.ts';
import { normalizeText } from '../../course/lesson/parser/typography.ts';
import { inOrder, type Problem } from '../../course/lesson/problem.ts';

/** Syntax that an earlier release displayed. */
interface FormerText {
  readonly line: number;
  /** An error from `line` to here may be due to it. */
  readonly lastLine: number;
  /** The line as it is written to be displayed. */
  readonly literal: string;
  readonly message: string;
  readonly hint: string;
}

/** The actions and claims that 0.8.0 did not have. It displayed a block of them as code, so they only cause a warning. */
export const LATER_VOCABULARY =
  /(^|[>:(]|\b(not|and|or) )\s*((pause|resume|clock of|slow|leave out) |stop\s*(#|$))|\b(syncing|highest token of|is paused|is one of|was elected|won the same term|waits for votes|of a leader is|latest committed write|read was stale|stores|was given a command|skipped a duplicate|a request in flight|(pending request|queued requests) of|sends its requests|got the latest reply|lose messages of crashed nodes|run the new view|completed with|the latest view has|[CP]\d* is (committed|aborted)$|sequentially consistent|(switch (on|off) \S+|is on) at|entry \d+ of \S+ has term)\b/i;

/** Errors appear in stages: the limits, the syntax, the run, the figures, and a second figure at one stop. */
const MOST_ROUNDS = 5;

const blocksOf = (lesson: Lesson | undefined): readonly Block[] =>
  lesson ? allSteps(lesson).flatMap(({ blocks }) => blocks) : [];

const lessonIn = (parsed: Parsed): Lesson | undefined => (parsed.ok ? parsed.lesson : parsed.draft);

/** The fence that is open after each line, also inside a quote. */
function fencesIn(lines: readonly string[]): readonly (OpenFence | undefined)[] {
  let fence: OpenFence | undefined;
  return lines.map((line) => (fence = fenceAfter(fence, line.replace(/^[\s>]+/, ''))));
}

/** A block named `figure` was code up to 0.9.0, and one named `challenge` up to 1.0.0. */
function namedBlocks(lines: readonly string[], name: 'figure' | 'challenge'): readonly FormerText[] {
  return fencesIn(lines).flatMap((fence, i, fences) =>
    fence !== fences[i - 1] && fenceKind(fence?.info.split(' ')[0]) === name
      ? {
          line: i + 1,
          lastLine: fences.indexOf(undefined, i) + 1,
          literal: lines[i]!.replace(new RegExp(name, 'i'), 'text'),
          message: `this block is not a valid ${name}, so it is shown as code`,
          hint: 'correct it, or write ```text if it is meant as code',
        }
      : [],
  );
}

/** Up to 0.7, there was no math. */
const dollarLines = (lines: readonly string[]): readonly FormerText[] =>
  fencesIn(lines).flatMap((fence, i) =>
    !fence && /^\s*\${2,}\s*[^$\s][^$]*$/.test(lines[i]!)
      ? {
          line: i + 1,
          lastLine: i + 1,
          literal: lines[i]!.replaceAll('$', '\\$'),
          message: 'this line starts no complete formula, so it is shown as text',
          hint: 'close the formula, or write \\$ for a dollar sign',
        }
      : [],
  );

/**
 * Up to 0.7, only `=>` at the start of a line began an action. Another arrow is still surely one if its paragraph has more actions, as after
 * a formatter has joined lines, or if the lesson has no such `=>`, as after a word processor has replaced them.
 */
function looseArrows(lines: readonly string[], lesson: Lesson | undefined): readonly FormerText[] {
  const fences = fencesIn(lines);
  const actions = blocksOf(lesson)
    .flatMap((block) => (block.kind === 'do' ? block.lines.map(({ line }) => line) : []))
    .filter((line) => !fences[line - 1]);
  const isOrdinary = (line: number): boolean => /^\s*=>/.test(lines[line - 1]!);
  const areApart = (from: number | undefined, to: number | undefined): boolean =>
    from === undefined || to === undefined || lines.slice(from, to).some((text) => text.trim() === '');
  const loose = actions.filter(
    (line, i) => !isOrdinary(line) && areApart(actions[i - 1], line) && areApart(line, actions[i + 1]),
  );
  return (actions.some(isOrdinary) ? loose : []).map((line) => ({
    line,
    lastLine: Infinity,
    literal: withLiteralArrows(lines[line - 1]!),
    message: 'the lesson fails if this arrow runs an action, so it is shown as text',
    hint: 'start an action on its own line with =>; for a literal arrow write \\=> or &rarr;',
  }));
}

/** Releases before 0.10.0 refused these notes. */
const hasNewNotes = (lesson: Lesson): boolean =>
  allSteps(lesson).some(({ headlines, answers }) => headlines ?? answers);

/** No drawing in a code block happens to be a valid figure with labels. */
const hasLabeledFigure = (lesson: Lesson): boolean =>
  blocksOf(lesson).some(
    (block) => block.kind === 'figure' && block.lines.some(({ text }) => /^[^|].*"$/.test(text)),
  );

/** Parses a lesson as today's syntax if it passes that way, and otherwise as an earlier release did, if it passes that way. */
export function parseAsReleased(
  text: string,
  parse: (text: string) => Parsed,
  check: (lesson: Lesson) => readonly Problem[],
): Parsed {
  const current = parse(text);
  const lesson = lessonIn(current);
  const lines = normalizeText(text).split('\n');
  // A block with a goal is meant as a challenge.
  const challenges = namedBlocks(lines, 'challenge').filter(
    ({ line, lastLine }) => !lines.slice(line, lastLine || undefined).some((one) => /^\s*(:=|≔)/.test(one)),
  );
  const older =
    lesson && hasNewNotes(lesson)
      ? []
      : [...namedBlocks(lines, 'figure'), ...dollarLines(lines), ...looseArrows(lines, lesson)];
  const remaining = new Set([...challenges, ...older]);
  if (remaining.size === 0) return current;
  const warnings: Problem[] = [];
  let parsed = current;
  for (let round = 0; round <= MOST_ROUNDS; round++) {
    const problems = parsed.ok ? check(parsed.lesson) : parsed.problems;
    if (parsed.ok && problems.length === 0)
      return hasLabeledFigure(parsed.lesson) && older.some((one) => !remaining.has(one))
        ? current
        : { ...parsed, notices: inOrder([...parsed.notices, ...warnings]) };
    const suspects = [...remaining].filter((one) =>
      problems.some(({ line }) => line >= one.line && line <= one.lastLine),
    );
    // An error inside a block is no reason to doubt the actions above it.
    const enclosing = suspects.filter(({ lastLine }) => lastLine < Infinity);
    if (suspects.length === 0) break;
    for (const one of enclosing.length > 0 ? enclosing : suspects) {
      const { line, literal, message, hint } = one;
      const cause = problems.find((problem) => problem.line >= line)!;
      remaining.delete(one);
      lines[line - 1] = literal;
      warnings.push({ line, column: 1, message, hint }, ...(warnings.includes(cause) ? [] : [cause]));
    }
    parsed = parse(lines.join('\n'));
  }
  return current;
}
