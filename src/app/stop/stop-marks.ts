/** Tells the figure what a stop is about, so that it can give that priority. */
import type { NodeId } from '../../engine/world.ts';
import { hideMarks } from '../../playback/player/hide-marks.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { readFigure, stretchesOf } from '../../course/lesson/figure/figure.ts';
import { plainProse, quotedIn } from '../../course/lesson/lesson.ts';
import { type LessonStop, picturedStop } from '../../course/lesson/stops.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { type StopView, wordsOf } from '../../playback/player/stop-view.ts';
import { defaultSubject } from '../../views/shared/subject/default-subject.ts';
import { type Marks, marksOf, NO_MARKS, type PictureOrigin } from '../../views/shared/subject/marks.ts';
import { besideMarks } from '../workbench/figure-view.ts';
import { bothRunsOf } from './task/both-runs.ts';
import { currentAdvice, taskMarks } from './task/task-marks.ts';

/** The moments of a stop and of its step. `stops` includes those of the step. */
export function spansOf(
  stop: LessonStop,
  stops: readonly LessonStop[],
): Pick<Marks, 'step' | 'stop' | 'beside'> {
  const ofStep = stops.filter((one) => one.step === stop.step);
  const [first, last] = [ofStep[0]!, ofStep.at(-1)!];
  return {
    step: { from: first.from, to: last.to },
    stop: { from: stop.from, to: stop.to },
    beside: stop.beside && { step: { from: first.beside!.from, to: last.beside!.to }, stop: stop.beside },
  };
}

/** The last stop at which the picture rested with all its marks, before the latest question. */
function seenBefore(stop: LessonStop, stops: readonly LessonStop[]): LessonStop | undefined {
  const passed = stops.slice(0, stops.indexOf(stop) + 1);
  const asking = passed.findLastIndex(({ asks }) => asks !== undefined);
  return passed.findLast(({ asks }, i) => i < asking && asks === undefined);
}

/** What the picture of a stop shows, wherever it is drawn. `stops` includes those of its step. */
export function pictureMarks(
  view: StopView,
  stop: LessonStop,
  stops: readonly LessonStop[],
  runs: readonly Run[],
): Marks {
  const pictured = picturedStop(view.step, stops, stop);
  const stretches = stretchesOf(pictured.stop, runs);
  const figure = view.figure && readFigure(view.figure, stretches);
  // While an answer plays, its figure is withheld. The arrows that stay are still those on which the picture will rest.
  const coming = !figure && pictured.figure?.form !== 'runs' && pictured.figure;
  const ahead = coming ? readFigure(coming, stretches).subjects : [];
  const { ids } = runs[0]!.branch.moments[0]!.world.setup.cluster;
  const mentioned = marksOf(plainProse(view.lead), quotedIn(view.lead), ids);
  const [first, second] = stretches.map((stretch, side): Marks => {
    const [usual, named] = [defaultSubject(stretch), figure?.subjects[side]];
    const messages = ahead[side]?.messages.flatMap(({ label: _, ...record }) =>
      (record.ended?.index ?? Infinity) > stretch.from ? record : [],
    );
    if (!named) return { ...mentioned, subject: messages?.length ? { ...usual, messages } : usual };
    return {
      nodes: new Set(named.nodes.map(({ node }) => node)),
      texts: NO_MARKS.texts,
      subject: { ...named, changed: usual.changed, deletions: [...named.deletions, ...usual.deletions] },
    };
  });
  const { beside, ...spans } = spansOf(stop, stops);
  const seen = seenBefore(stop, stops);
  return {
    ...first!,
    ...spans,
    beside: beside && { ...beside, ...second, seen: seen?.beside?.to },
    argument: figure?.argument,
    hidesHints: view.hidden.hints,
    seen: seen?.to,
    // A question about a table must not be answered by the run beside it.
    hidesQuorums: view.hidden.hints && view.table !== undefined,
  };
}

/** What stays of a picture's marks once the reader has acted or asked: its form, but nothing that describes the scripted run. */
export function keptMarks(
  marks: Marks,
  { player, beside }: LessonPlayer,
  offered: readonly NodeId[] = [],
): Marks {
  const originOf = (side: Player, own: Marks): PictureOrigin => {
    const { runs, index } = side.store.getState();
    return { branch: runs[0]!.branch, index: side.run().branch.firstFork ?? index, marks: own, offered };
  };
  const { argument, stepText, stopText, favorsRightRun, hidesOtherProperties } = marks;
  return {
    ...NO_MARKS,
    ...{ stepText, stopText, favorsRightRun, hidesOtherProperties },
    origin: originOf(player, marks),
    // A table or a row of supposed quorums cannot show the run, and might contradict it.
    argument: argument?.kind === 'runs' ? argument : undefined,
    beside: beside && { origin: originOf(beside, besideMarks(marks)) },
  };
}

/** `pictureMarks` for a player. */
export function figureMarks(
  view: StopView,
  lessonPlayer: LessonPlayer,
  stop = lessonPlayer.currentStop(),
): Marks {
  const taskState = view.challenge && lessonPlayer.player.task();
  if (taskState && view.focus === 'argument') return { ...NO_MARKS, argument: bothRunsOf(taskState) };
  if (taskState)
    return taskMarks(
      taskState,
      currentAdvice(lessonPlayer.player),
      lessonPlayer.player.store.getState().playing,
    );
  if (view.origin) return keptMarks(figureMarks(view.origin, lessonPlayer, stop), lessonPlayer);
  if (view.figure?.form === 'runs')
    return { ...NO_MARKS, argument: lessonPlayer.comparison(), hidesHints: view.hidden.hints };
  const { stops, branch, beside } = lessonPlayer.playback;
  return pictureMarks(view, stop, stops, [
    { protocol: hideMarks(lessonPlayer.protocol, view.step.hidden), branch },
    ...(beside ? [beside] : []),
  ]);
}

/** The marks of a stop of the script. `index` is that of the stop. */
export function stopMarks(view: StopView, lessonPlayer: LessonPlayer, index: number): Marks {
  const { step, words } = view;
  const hidesOtherProperties = !step.show.includes('properties');
  const actions = step.blocks.flatMap((block) => (block.kind === 'do' ? block.lines : []));
  const count = (pattern: RegExp): number => actions.filter(({ text }) => pattern.test(text)).length;
  return {
    ...figureMarks(view, lessonPlayer, lessonPlayer.playback.stops[index]),
    hidesOtherProperties,
    favorsRightRun: count(/^beside:/) > count(/^(?!beside:|both:)/),
    stepText: step.blocks.map(wordsOf).join(' '),
    stopText: words,
  };
}
