/** The runs of a `figure` block, which a player shows in place of the lesson's own. */
import { readFigure, stretchesOf } from '../../course/lesson/figure/figure.ts';
import type { FigureBlock, Step } from '../../course/lesson/lesson.ts';
import { type LessonStop, picturedStop } from '../../course/lesson/stops.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { schedule } from '../../simulator/timeline/schedule.ts';
import type { ComparedRun, RunComparison } from '../../simulator/timeline/subject.ts';
import { hideMarks } from './hide-marks.ts';

/** Undefined if the stop's picture is of the lesson's own `runs`. */
export function comparisonAt(
  step: Step,
  stops: readonly LessonStop[],
  at: LessonStop,
  runs: readonly Run[],
): RunComparison | undefined {
  const { stop, figure } = picturedStop(step, stops, at);
  if (figure?.form !== 'runs') return undefined;
  const shown = runs.map((run) => ({ ...run, protocol: hideMarks(run.protocol, step.hidden) }));
  const { argument } = readFigure(figure, stretchesOf(stop, shown));
  return argument?.kind === 'runs' && runsBeside(argument, 0).length > 0 ? argument : undefined;
}

/** A figure numbers its runs from 0, through all values of its slider. These are drawn together with that one. */
export function runsBeside({ slider, runsAt }: RunComparison, run: number): readonly ComparedRun[] {
  const values = slider?.values ?? [undefined];
  const setting = Math.floor(run / runsAt(values[0]).length);
  return setting in values ? runsAt(values[setting]) : [];
}

export function numberedRun(comparison: RunComparison, run: number): ComparedRun | undefined {
  const runs = runsBeside(comparison, run);
  return runs[run % runs.length];
}

/** The runs play at once, so the one that takes longest sets the time. */
export function longestRun(comparison: RunComparison): number {
  const times = runsBeside(comparison, 0).map((run) => schedule(run, 0).ms);
  return times.indexOf(Math.max(...times));
}

/** The lines that make its runs. Two figures with the same only point at different things. */
export const scriptOf = (figure: FigureBlock | undefined): string =>
  (figure?.lines ?? [])
    .flatMap(({ text }) => /^(?:\w+:\s*)?(?:start|run|then)\s[^"]*/i.exec(text) ?? [])
    .join();
