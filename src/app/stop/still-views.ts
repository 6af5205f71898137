/** The view of any stop of a recorded lesson, for articles and thumbnails. */
import { longestRun, numberedRun } from '../../playback/player/figure-runs.ts';
import { latest, type Run } from '../../simulator/drivers/run.ts';
import { lessonProtocol } from '../../course/lesson/playback/lesson-protocol.ts';
import { type Lesson, mainSteps } from '../../course/lesson/lesson.ts';
import type { LessonStop } from '../../course/lesson/stops.ts';
import { hideMarks } from '../../playback/player/hide-marks.ts';
import { type StopScreen, type StopView, stopView } from '../../playback/player/stop-view.ts';
import { besideMarks, type StillView } from '../workbench/figure-view.ts';
import { pictureMarks } from './stop-marks.ts';
import { challengeOf } from '../../playback/player/challenge-runs.ts';
import { attemptWith, openLessonTask, taskPicture } from '../../course/lesson/task/task.ts';
import { attemptMarks } from './task/task-marks.ts';

export interface PlayedScript {
  readonly lesson: Lesson;
  readonly stops: readonly LessonStop[];
  /** Two, if it compares runs. */
  readonly runs: readonly Run[];
}

export const labeledRuns = ({ lesson, runs }: PlayedScript): readonly Run[] =>
  runs.map((run) => ({ ...run, protocol: lessonProtocol(run.protocol, lesson) }));

/** One for each run that is drawn. `index` is that of the stop. A challenge is shown at its start, unless `isSolution`. */
export function stillViews(
  played: PlayedScript,
  index: number,
  screen?: StopScreen,
  isSolution = false,
): readonly (StopView & StillView)[] {
  const { lesson, stops } = played;
  const stop = stops[index]!;
  const view = stopView(lesson, stops, { index }, screen);
  const open = challengeOf(lesson, stop, labeledRuns(played)[0]!)?.weak;
  if (open) {
    const run = attemptWith(open, isSolution ? open.solution : []);
    const end = latest(run).index;
    return [{ ...view, run, index: end, marks: attemptMarks(open, run, end, isSolution) }];
  }
  const runs = labeledRuns(played)
    .slice(0, view.step.hidesBeside ? 1 : 2)
    .map((run) => ({ ...run, protocol: hideMarks(run.protocol, view.step.hidden) }));
  const marks = pictureMarks(view, stop, stops, runs);
  const { argument } = marks;
  const own = argument?.kind === 'runs' && numberedRun(argument, longestRun(argument));
  if (own) return [{ ...view, run: own, index: own.to, marks }];
  const first = { ...view, run: runs[0]!, index: stop.to, marks };
  return runs[1] && view.focus !== 'argument'
    ? [first, { ...view, run: runs[1], index: stop.beside!.to, marks: besideMarks(marks) }]
    : [first];
}

/** The state in which the lesson's task begins. Undefined if it has none. */
export function taskStartView(played: PlayedScript): StillView | undefined {
  const { lesson } = played;
  const [first, beside] = labeledRuns(played);
  const { protocol, branch } = first!;
  const open = openLessonTask(lesson, protocol, { stops: played.stops, branch, ...(beside && { beside }) });
  if (!open) return undefined;
  return { run: open.run, index: open.base, ...taskPicture(open.task, mainSteps(lesson).at(-1)!) };
}
