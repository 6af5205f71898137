/** Checks the lesson after typing stops, and keeps the last playable version. */
import { useEffect, useState } from 'react';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { Problem } from '../../course/lesson/problem.ts';
import { type LoadedLesson, withRuns } from '../../app/course/loaded-lesson.ts';
import { createLessonChecker } from './lesson-checker.ts';
import type { CheckOutcome } from './check-text.ts';
import { type StopLines, stopLinesOf } from './stop-lines.ts';

/** The debounce delay in ms. */
const PAUSE = 300;

export interface PlayableVersion {
  readonly loaded: LoadedLesson;
  readonly text: string;
  readonly stops: readonly StopLines[];
  /** Counts the playable versions. */
  readonly version: number;
}

export interface CheckState {
  /** The result of the latest completed check. */
  readonly outcome: CheckOutcome | undefined;
  /** Whether a newer check is pending. */
  readonly isReading: boolean;
  /** The last playable lesson. */
  readonly good: PlayableVersion | undefined;
}

/** Removes false claims and an unsolvable task, because the preview presents claims as true. */
function withoutFalse({ task, ...lesson }: Lesson, problems: readonly Problem[]): Lesson {
  const canBeDone = task && !problems.some(({ line }) => line >= task.line);
  const wrong = new Set(problems.map(({ line }) => line));
  const steps = lesson.steps.map((step) => ({
    ...step,
    blocks: step.blocks.map((block) =>
      block.kind === 'check'
        ? { ...block, claims: block.claims.filter(({ line }) => !wrong.has(line)) }
        : block,
    ),
  }));
  return { ...lesson, steps, ...(canBeDone && { task }) };
}

/** Rechecks whenever `text` changes. */
export function useLessonCheck(text: string): CheckState {
  const [checker] = useState(() => createLessonChecker());
  const [known, setKnown] = useState<CheckState & { readonly text: string | undefined }>({
    text: undefined,
    outcome: undefined,
    isReading: true,
    good: undefined,
  });
  useEffect(() => () => checker.close(), [checker]);
  useEffect(() => {
    let isCurrent = true;
    const ask = async (): Promise<void> => {
      const outcome = await checker.check(text);
      if (!outcome) return;
      const loaded =
        outcome.lesson &&
        (await withRuns(withoutFalse(outcome.lesson, outcome.problems)).catch(() => undefined));
      if (!isCurrent) return;
      setKnown(({ good }) => ({
        text,
        outcome,
        isReading: false,
        good: loaded
          ? { loaded, text, stops: stopLinesOf(loaded.lesson, text), version: (good?.version ?? 0) + 1 }
          : good,
      }));
    };
    const timer = setTimeout(() => void ask(), PAUSE);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [text, checker]);
  return { outcome: known.outcome, isReading: known.text !== text, good: known.good };
}
