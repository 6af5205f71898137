/** The runs of a challenge, which a player shows in place of the lesson's own. */
import type { Lesson } from '../../course/lesson/lesson.ts';
import { challengeAt, type LessonStop } from '../../course/lesson/stops.ts';
import { type OpenChallenge, openChallenge } from '../../course/lesson/task/challenge.ts';
import type { OpenTask } from '../../course/lesson/task/task.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { type ComparedRun, emptySubject } from '../../simulator/timeline/subject.ts';
import { hideMarks } from './hide-marks.ts';

/** Undefined if the stop has no challenge. */
export function challengeOf(lesson: Lesson, stop: LessonStop, own: Run): OpenChallenge | undefined {
  if (stop.challenge === undefined) return undefined;
  const step = lesson.steps[stop.step]!;
  // A challenge may allow more faults than the protocol tolerates.
  const { faults: _, ...protocol } = hideMarks(own.protocol, step.hidden);
  return openChallenge(challengeAt(step, stop)!, lesson, { ...own, protocol }, stop.to);
}

/** Tracks know their script by identity. */
const scripts = new WeakMap<OpenTask, ComparedRun>();

/** The setup without the rule is run 0, and that with the rule is run 1. */
export function challengeRun({ weak, guarded }: OpenChallenge, number: number): ComparedRun | undefined {
  const open = [weak, guarded][number];
  if (!open) return undefined;
  const { run, base } = open;
  if (!scripts.has(open))
    scripts.set(open, { ...run, from: base, to: base, title: '', subject: emptySubject(base), outcomes: [] });
  return scripts.get(open);
}
