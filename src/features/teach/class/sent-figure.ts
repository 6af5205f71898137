/** The part of a stop's view that travels to the phones. A released class server refuses any other field. */
import { currentPanelName } from '../../../stored/ids/panels.ts';
import type { Picture } from '../../../course/lesson/picture.ts';
import { runsBeside } from '../../../playback/player/figure-runs.ts';
import type { Player } from '../../../playback/player/player.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { RunComparison } from '../../../simulator/timeline/subject.ts';
import type { Marks } from '../../../views/shared/subject/marks.ts';
import { runMarks } from '../../../views/shared/subject/run-marks.ts';
import type { ClassScreen } from './logic/messages.ts';
import { pictureInTrace, writeTrace } from './logic/trace.ts';
import type { LiveStopView } from '../../../app/stop/live-stop-view.ts';
import { besideMarks, type FigureView, titlesOf, NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';
import { evidenceIn, shownExplanationOf } from '../../../app/workbench/shown-explanation.ts';
import { readMarks, writeMarks } from './sent-marks.ts';
import type { Panel } from '../../../course/lesson/lesson.ts';

export type SentFigure = ClassScreen['figures'][number];

const traceOf = (run: Run, index: number, marks: Marks): string =>
  writeTrace(run, index, { hidden: run.protocol.viewModel.hidden, picture: writeMarks(marks, index) });

/** A player's run as the projector draws it: with the evidence of its explanation, which may lie at an earlier moment. */
function playerTrace(player: Player, own: Marks, focus: Picture | undefined): string {
  const evidence = evidenceIn(shownExplanationOf(player).getState(), own.origin, focus === 'sequence');
  const index = Math.min(player.moment().index, evidence?.subject?.at ?? Infinity);
  return traceOf({ ...player.run(), protocol: player.protocol }, index, { ...own, ...evidence });
}

/** A phone takes two of them, including the one that the lecturer has acted on. */
function comparedFigures(view: LiveStopView, comparison: RunComparison): readonly SentFigure[] {
  const { player, focus, marks, viewpoint, isExplained, isWhatIf } = view;
  const { hidesHints = false } = marks.origin?.marks ?? marks;
  const runs = runsBeside(comparison, view.runChoice!.shown);
  const actedOn = runs.find(
    ({ branch }) => (isWhatIf || isExplained) && branch === player.store.getState().runs[0]!.branch,
  );
  return (actedOn && runs.indexOf(actedOn) > 1 ? [runs[0]!, actedOn] : runs.slice(0, 2)).map((run) => {
    const own = runMarks(run, hidesHints, focus === 'sequence');
    const origin = { branch: run.branch, index: run.to, marks: own };
    const title =
      run === actedOn && isWhatIf
        ? 'What-if'
        : [run.title, hidesHints ? '' : run.outcomes.join(', ')].filter(Boolean).join(' · ');
    return {
      title: title.slice(0, 300) || undefined,
      trace: run === actedOn ? playerTrace(player, { ...marks, origin }, focus) : traceOf(run, run.to, own),
      ...{ show: NETWORK_ALONE, focus, since: run.from, hidesHints, eyes: viewpoint },
    };
  });
}

/** One for each run. */
export function sentFigures(view: LiveStopView): readonly SentFigure[] {
  const { player, show, focus, marks, viewpoint, isExplained } = view;
  if (marks.argument?.kind === 'runs' && view.runChoice) return comparedFigures(view, marks.argument);
  // An argument is one picture, even if it is about two runs.
  const beside = focus === 'argument' ? undefined : view.beside;
  return (beside ? [player, beside] : [player]).map((side, i) => {
    const own = i === 0 ? marks : besideMarks(marks);
    return {
      title: beside && titlesOf(view, { player: beside })[i]!.slice(0, 300),
      trace: playerTrace(side, own, focus),
      // As on the projector, only the network has a supporting picture.
      show: (focus ?? 'network') === 'network' ? show : NETWORK_ALONE,
      focus,
      since: own.step?.from,
      hidesHints: marks.hidesHints,
      eyes: isExplained ? undefined : viewpoint,
    };
  });
}

/** `player` is at the end of the figure's trace. */
export function receivedView(figure: SentFigure, player: Player): FigureView {
  const { show, focus, since, hidesHints = false, eyes, trace } = figure;
  const to = player.moment().index;
  const step = since === undefined ? undefined : { from: Math.min(since, to), to };
  return {
    player,
    show: show.map((name) => currentPanelName(name) as Panel),
    focus: focus && (currentPanelName(focus) as Picture),
    viewpoint: eyes,
    marks: { ...readMarks(pictureInTrace(trace), player.run().branch), hidesHints, step },
  };
}
