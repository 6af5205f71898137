/** Parses and plays a user's lesson, and collects its problems. */
import { withResetHint } from '../../course/lesson/checks/reset-hint.ts';
import { stopOutlinesOf } from '../../course/lesson/stops.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { onBudget, withinBudget } from '../../course/lesson/limits.ts';
import { lint } from '../../course/lesson/checks/lint.ts';
import type { Parsed } from '../../course/lesson/parser/parse.ts';
import { type Problem, problemAt } from '../../course/lesson/problem.ts';
import { playLesson } from '../../course/lesson/playback/playback.ts';
import { checkClaims } from '../../course/lesson/checks/check-claims.ts';
import { checkLesson } from '../../course/lesson/read.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { restoreLessonFile } from '../../stored/lessons/restore-lesson.ts';

/** Plain data, because it is sent from a worker. */
export interface CheckOutcome {
  /** The lesson, if it can be played from its first step to its last, even if a claim in it is false. */
  readonly lesson: Lesson | undefined;
  /** Errors. */
  readonly problems: readonly Problem[];
  /** Text that may have been misread. Shown as warnings. */
  readonly notices?: readonly Problem[];
  /** Teaching suggestions. */
  readonly hints: readonly Problem[];
  /** The number of claims checked, including those of options. */
  readonly claims: number;
  /** The checker itself failed, for example in a download, so the lesson may have no error. */
  readonly isUnchecked?: boolean;
}

/** Parses and plays a lesson and checks every claim. Bad input never throws. Every limit is a count, so a slow machine reaches the same result. */
export async function checkText(text: string): Promise<CheckOutcome> {
  const parsed = await restoreLessonFile(text);
  const outcome = await checkParsed(parsed);
  return parsed.notices.length > 0 ? { ...outcome, notices: parsed.notices } : outcome;
}

async function checkParsed(parsed: Parsed): Promise<CheckOutcome> {
  const known = parsed.ok ? [] : parsed.problems;
  const lesson = parsed.ok ? parsed.lesson : parsed.draft;
  if (!lesson) return broken(known);
  const [protocol, beside] = await Promise.all([
    protocolCalled(lesson.protocol),
    lesson.beside && protocolCalled(lesson.beside.protocol),
  ]);
  if (!protocol)
    return broken(known.length > 0 ? known : [problemAt(1, 1, `there is no protocol "${lesson.protocol}"`)]);
  // Check actions and claims anyway, so that all errors are reported together.
  if (known.length > 0) return broken(checkClaims(lesson, protocol, beside, { known }).problems);

  const withFixes = (problems: readonly Problem[]): readonly Problem[] =>
    withResetHint(lesson, problems, (other) => checkLesson(other, protocol, beside).problems);
  // First play it as the page will. Claims can be slow, so they are checked in a separate pass.
  const played = withinBudget(() => playLesson(lesson, onBudget(protocol), beside && onBudget(beside)));
  const isWhole =
    played.problems.length === 0 && played.stops.length === lesson.steps.flatMap(stopOutlinesOf).length;
  if (!isWhole) return { ...broken(withFixes(played.problems)), hints: lint(lesson, protocol) };
  const { problems, claims } = checkLesson(lesson, protocol, beside);
  return {
    lesson,
    problems: withFixes(problems),
    hints: lint(lesson, protocol, played),
    claims: claims.length,
  };
}

const broken = (problems: readonly Problem[]): CheckOutcome => ({
  lesson: undefined,
  problems,
  hints: [],
  claims: 0,
});
