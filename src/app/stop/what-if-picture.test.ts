/** A what-if keeps the picture in which the reader acted, at every stop of the core course and the demonstrations. */
import { beforeEach, expect, it, vi } from 'vitest';
import { demosOnFile } from '../../../tools/demos/demos-on-file.ts';
import { course, play } from '../../../tools/release/test-support.ts';
import { CORE_LESSONS } from '../../../tools/testing/what-ifs.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import type { Player } from '../../playback/player/player.ts';
import { sequenceDisplay } from '../../views/figures/space-time/sequence/display.ts';
import { unusedMachines } from '../../views/figures/ticket-office/unused.ts';
import type { Marks } from '../../views/shared/subject/marks.ts';
import { layoutOf } from '../presentation/projected-layout.ts';
import { argumentOf, besideMarks } from '../workbench/figure-view.ts';
import { panelsOffered } from '../workbench/panel-choice.ts';
import { liveStopView, type LiveStopView } from './live-stop-view.ts';
import { isUnderWay } from '../../playback/player/position.ts';

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
});

function runPicture(view: LiveStopView, player: Player, marks: Marks) {
  const { protocol } = player;
  const moment = player.moment();
  const { invited } = marks;
  const required = [view.pickable?.nodes ?? [], invited?.nodes ?? [], ...(invited?.groups ?? [])].flat();
  const place = {
    protocol,
    branch: player.run().branch,
    index: moment.index,
    size: { width: 860, height: 400 },
  };
  const sequence =
    view.focus === 'sequence' && !argumentOf(view)
      ? sequenceDisplay({ ...place, ...marks, required })
      : undefined;
  return {
    panels: panelsOffered(protocol.viewModel, moment.world, view.show, view.focus).map(({ id }) => id),
    lifelines: sequence?.lifelines.map(({ id }) => id),
    hasTimers: sequence && sequence.bars.length > 0,
    unused: protocol.viewModel.scenery === 'ticket-office' && unusedMachines(moment, protocol.facts, marks),
  };
}

function pictureOf(lessonPlayer: LessonPlayer) {
  const view = liveStopView(lessonPlayer);
  const { player, beside, marks, focus, mainPanels, table } = view;
  return {
    ...{ focus, mainPanels, table, argument: argumentOf(view)?.kind },
    projected: layoutOf(lessonPlayer, view, { showsText: false, picture: null }),
    left: runPicture(view, player, marks),
    right: beside && runPicture(view, beside, besideMarks(marks)),
  };
}

/** Crashes a node. A table or a row of supposed quorums has no run to keep. */
function expectKept(lessonPlayer: LessonPlayer, place: string): void {
  const { player } = lessonPlayer;
  const { world } = player.moment();
  const view = liveStopView(lessonPlayer);
  const argument = argumentOf(view);
  const moved = player.invitation()?.moves.flatMap((move) => ('node' in move ? move.node : []));
  const node = world.nodes.find(({ id, up }) => up && !moved?.includes(id));
  if (!node) return;
  const before = pictureOf(lessonPlayer);
  player.act({ kind: 'crash', node: node.id });
  const { isWhatIf, marks, focus } = liveStopView(lessonPlayer);
  expect.soft([isWhatIf, marks.subject, marks.nodes.size], place).toEqual([true, undefined, 0]);
  if (argument && argument.kind !== 'runs')
    expect.soft(focus, `${place} must show the run`).not.toBe('argument');
  else expect.soft(pictureOf(lessonPlayer), place).toEqual(before);
}

function expectAllKept(id: string, lesson: Lesson): void {
  const lessonPlayer = play(lesson);
  for (const [i, { step, stopNumber, from, to }] of lessonPlayer.playback.stops.entries()) {
    const place = `${id}/${lesson.steps[step]!.id}?beat=${stopNumber}`;
    lessonPlayer.go(i);
    // In a challenge, an action is a move and no what-if.
    if (lessonPlayer.player.task()) continue;
    expectKept(lessonPlayer, place);
    if (from === to) continue;
    lessonPlayer.go(i, true);
    if (lessonPlayer.store.getState().invitation) lessonPlayer.player.finish();
    if (isUnderWay(lessonPlayer.store.getState())) expectKept(lessonPlayer, `${place}, moving`);
  }
  lessonPlayer.player.close();
}

const LESSONS = [
  ...CORE_LESSONS.map((id) => [id, course.get(id)!] as const),
  ...demosOnFile().map(({ lesson }) => [lesson.id, lesson] as const),
];
/** Between them they have the theater, a pair of logs, timers, a row of quorums and the runs of a figure. */
const QUICK = new Set(['two-machines', 'raft-figure-8', 'dead-or-slow', 'quorums-whom', 'two-generals']);
const NAME = '%s keeps its pictures, at rest and on the way to a stop';

it.each(LESSONS.filter(([id]) => QUICK.has(id)))(NAME, expectAllKept);
it.each(LESSONS.filter(([id]) => !QUICK.has(id)))(NAME, { tags: 'slow' }, expectAllKept);
