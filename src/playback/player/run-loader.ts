/** Switches a player between a lesson's own run and those of its figures. Each keeps its what-ifs. */
import { type LessonStop, picturedStop } from '../../course/lesson/stops.ts';
import type { Lesson, FigureBlock } from '../../course/lesson/lesson.ts';
import type { Playback } from '../../course/lesson/playback/playback.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { ComparedRun, RunComparison } from '../../simulator/timeline/subject.ts';
import { comparisonAt, numberedRun } from './figure-runs.ts';
import type { Player } from './player.ts';
import { isWhatIf } from './what-if.ts';

export interface RunLoader {
  readonly figureOf: (at: LessonStop) => FigureBlock | undefined;
  readonly comparisonOf: (at: LessonStop) => RunComparison | undefined;
  /** Undefined while the player shows the lesson's own run. */
  readonly figureRun: () => ComparedRun | undefined;
  /** Shows the end of that run of the stop's figure, or else returns to the script. Returns its number, if it exists. */
  readonly loadRun: (at: LessonStop, number: number | undefined) => number | undefined;
}

export function createRunLoader(lesson: Lesson, playback: Playback, player: Player): RunLoader {
  const { stops } = playback;
  const run = player.run();
  /** The branches of the runs that the player has shown before, by their first. */
  const branches = new Map<Run, readonly Run[]>();
  const comparisons = new Map<FigureBlock | undefined, RunComparison | undefined>();
  const figureOf = (at: LessonStop): FigureBlock | undefined =>
    picturedStop(lesson.steps[at.step]!, stops, at).figure;
  function comparisonOf(at: LessonStop): RunComparison | undefined {
    const figure = figureOf(at);
    if (!comparisons.has(figure))
      comparisons.set(
        figure,
        comparisonAt(lesson.steps[at.step]!, stops, at, [run].concat(playback.beside ?? [])),
      );
    return comparisons.get(figure);
  }
  function figureRun(): ComparedRun | undefined {
    const [shown] = player.store.getState().runs;
    return shown === run ? undefined : (shown as ComparedRun);
  }
  function loadRun(at: LessonStop, number: number | undefined): number | undefined {
    const comparison = number === undefined ? undefined : comparisonOf(at);
    const wanted = comparison && numberedRun(comparison, number!);
    const { runs } = player.store.getState();
    if (runs[0] !== (wanted ?? run)) {
      if (isWhatIf(player.store.getState())) player.goTo(0);
      branches.set(runs[0]!, runs);
      player.load(branches.get(wanted ?? run) ?? [wanted!], (wanted ?? at).to);
    } else if (wanted) player.goTo(0, wanted.to);
    return wanted && number;
  }

  return { figureOf, comparisonOf, figureRun, loadRun };
}
