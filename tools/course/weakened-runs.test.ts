/** No stop or task of the course passes a weakened protocol off as the real one. */
import { expect, it } from 'vitest';
import { noteOn } from '../../src/app/workbench/figure-view.ts';
import { picturesOf, taskPictures } from '../../src/features/reference/article/figure-pictures.ts';
import { isWeakened } from '../../src/engine/node-faults.ts';
import type { World } from '../../src/engine/world.ts';
import { outcomeAt } from '../../src/playback/explanation/situation.ts';
import { shownBeside } from '../../src/playback/player/shown-beside.ts';
import { NO_MARKS } from '../../src/views/shared/subject/marks.ts';
import { weakeningNote } from '../../src/views/shared/labels/weakening-note.ts';
import { readDemos } from '../demos/demo-files.ts';
import { course, play } from '../release/test-support.ts';

const lessons = [
  ...course.values(),
  ...readDemos('lessons', [...course.values()]).map(({ lesson }) => lesson),
];

const isWeak = (world: World): boolean =>
  isWeakened(world) ||
  (world.setup.options.enough === '3f' && world.setup.cluster.byKind.get('server')!.length % 3 === 0);

it.each(lessons)('$id names each weakened run in its own words, and no other', (lesson) => {
  const lessonPlayer = play(lesson);
  const { stops, branch, beside } = lessonPlayer.playback;
  const played = {
    lesson,
    stops,
    runs: [{ protocol: lessonPlayer.protocol, branch }, ...(beside ? [beside] : [])],
  };
  const check = (place: string, note: string, worlds: readonly World[]): void => {
    expect(note !== '', `${place}: "${note}"`).toBe(worlds.some(isWeak));
    expect(note, `${place} needs a label under weakened:`).not.toContain('Weakened protocol');
  };
  stops.forEach(({ step, stopNumber }, index) => {
    const place = `${lesson.steps[step]!.id}, stop ${stopNumber}`;
    lessonPlayer.go(index);
    for (const player of [lessonPlayer.player, shownBeside(lessonPlayer) ?? []].flat()) {
      const { world } = player.moment();
      check(place, weakeningNote(player.protocol, world, NO_MARKS), [world]);
    }
    for (const { view } of picturesOf(played, index, '').pictures) {
      const { argument } = view.marks!;
      const runs = argument?.kind === 'runs' ? argument.runsAt(argument.slider?.values[0]) : [];
      const moments =
        view.focus === 'argument' && argument
          ? runs.flatMap((run) => run.branch.moments.slice(run.from))
          : [view.run.branch.moments[view.index]!];
      check(
        `the picture of ${place}`,
        noteOn(view),
        moments.map(({ world }) => world),
      );
    }
  });
  for (const { view } of taskPictures(played)?.pictures ?? [])
    check('the task', noteOn(view), [view.run.branch.moments[view.index]!.world]);
  lessonPlayer.player.close();
});

it.each(['paxos-four-phases', 'demo--paxos-phases'])(
  '%s blames a crash of A3 on its first attempt, and not on Paxos',
  (id) => {
    const lesson = lessons.find((one) => one.id === id)!;
    const crashAt = (stop: string): ReturnType<typeof outcomeAt> => {
      const lessonPlayer = play(lesson);
      const { player } = lessonPlayer;
      lessonPlayer.go(lesson.steps[0]!.stops!.indexOf(stop));
      const start = player.moment().index;
      player.act({ kind: 'crash', node: 'A3' });
      player.act({ kind: 'hold', held: false });
      const { hidden } = player.protocol.viewModel;
      const outcome = outcomeAt({ run: player.run(), index: player.moment().index, start, hidden });
      player.close();
      return outcome;
    };
    expect(crashAt('roles').kind).not.toBe('violated');
    expect(crashAt('split-vote').reasons[1]).toBe(
      'The cause is a weakened protocol (“First attempt: one round of voting”).',
    );
  },
);
