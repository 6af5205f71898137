import { beforeEach, describe, expect, it } from 'vitest';
import { courseChallenges } from '../../../../tools/course/challenges.ts';
import { lessonsOnFile } from '../../../../tools/course/lessons-on-file.ts';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import type { Lesson } from '../../../course/lesson/lesson.ts';
import { attemptStatus } from '../../../course/lesson/task/task.ts';
import { leaderIn } from '../../../playback/lab/workload.ts';
import { createLessonPlayer } from '../../../playback/player/lesson-player.ts';
import { isConcluded } from '../../../playback/player/position.ts';
import { allProtocols } from '../../../protocols/index.ts';
import { advance, latest } from '../../../simulator/drivers/run.ts';
import { lengthOf, runScene, stepScenes, stepsOf, type VideoScene, whatIfScene } from './scenes.tsx';

const protocols = await allProtocols();
const lessons = lessonsOnFile();
const open = (lesson: Lesson) =>
  createLessonPlayer(
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  );
const called = (id: string) => open(lessons.find((one) => one.id === id)!.read());

/** What the player shows in each shot. */
function filmed({ player, shots }: VideoScene) {
  const seen = [];
  for (const shot of shots(125))
    seen.push({
      ...shot,
      t: player.head.t,
      at: player.position(),
      task: player.task(),
      moment: player.moment(),
    });
  return seen;
}

beforeEach(() => void fakeTime());

function expectEveryStop(id: string) {
  const shown = called(id);
  const before = shown.player.position();
  const [scene] = stepScenes(stepsOf(shown), shown);
  const rests = filmed(scene!).filter(({ isRest }) => isRest);
  expect([...new Set(rests.map(({ at }) => at.stopIndex))]).toEqual([...shown.playback.stops.keys()]);
  expect(rests.filter(({ at, ms }) => at.time === 'playing' || ms < 1500)).toEqual([]);
  expect(shown.player.position()).toEqual(before);
}

it.each(['five-servers', 'raft-log-repair', 'generals-camp'])(
  'rests at every stop of %s, and leaves the page alone',
  expectEveryStop,
);
it.each(lessons.map(({ id }) => id))('rests at every stop of %s', { tags: 'slow' }, expectEveryStop);

describe.each(courseChallenges())('$id', ({ lesson, stopIndex, challenge }) => {
  it('shows the attack win, and then any replay up to its last picture', () => {
    const shown = open(lesson);
    const { step } = shown.playback.stops[stopIndex]!;
    const rests = filmed(stepScenes([stepsOf(shown)[step]!], shown)[0]!).filter(
      ({ isRest, at }) => isRest && at.stopIndex === stopIndex,
    );
    const isWon = ({ task, at, moment }: (typeof rests)[number]) =>
      at.stage?.name === 'solution' &&
      attemptStatus(task!.challenge.weak, task!.run.branch, moment.index).solvedAt !== undefined;
    expect(rests.some(isWon)).toBe(true);
    expect(isConcluded(rests.at(-1)!.at)).toBe(challenge.rule !== undefined);
  });
});

it('plays the attack with which the user has won', () => {
  const { lesson, stopIndex } = courseChallenges().find(({ id }) => id === 'raft-one-leader/rivals')!;
  const shown = open(lesson);
  shown.go(stopIndex);
  const { player } = shown;
  for (const node of ['S2', 'S3']) player.act({ kind: 'fire', node, timer: 'election' });
  for (const sender of ['S2', 'S3']) {
    player.finish();
    const { id } = player.moment().world.inFlight.find(({ from, to }) => from === sender && to === 'S1')!;
    player.act({ kind: 'deliver', message: id });
  }
  player.finish();
  const shots = filmed(stepScenes([stepsOf(shown)[shown.currentStop().step]!], shown)[0]!);
  const won = shots.findLast(({ at }) => at.stopIndex === stopIndex && at.stage?.name === 'solution')!;
  expect(won.moment.world.nodes.map(({ state }) => state)).toEqual(
    player.moment().world.nodes.map(({ state }) => state),
  );
});

describe('after a crash of the leader', () => {
  function crashed() {
    const shown = called('five-servers');
    shown.go(
      shown.playback.stops.findIndex(({ to }) =>
        leaderIn(shown.protocol, shown.playback.branch.moments[to]!.world),
      ),
    );
    const { player } = shown;
    player.act(
      { kind: 'crash', node: leaderIn(shown.protocol, player.moment().world)!.id },
      { kind: 'hold', held: false },
    );
    player.stop();
    advance(player.run(), latest(player.run()).world.now + 900);
    player.toEnd();
    return shown;
  }

  it('films the what-if from the stop to the moment on screen, without going back', () => {
    const shown = crashed();
    const shots = filmed(whatIfScene(shown));
    expect([shots[0]!.at.mode, shots.at(-1)!.moment.index]).toEqual(['resting', shown.player.moment().index]);
    expect(shots.map(({ t }) => t)).toEqual(shots.map(({ t }) => t).sort((a, b) => a - b));
  });

  it('rests where the new leader has taken over, and is as long as it was said to be', () => {
    const { player, protocol } = crashed();
    const start = player.position().tracks[0]!.fork!;
    const run = { players: [player], titles: undefined, start, title: '', focus: undefined };
    const scene = () => runScene(run, [start, player.moment().index]);
    const shots = filmed(scene());
    const rests = shots.filter(({ isRest }) => isRest);
    expect(rests.map(({ moment }) => leaderIn(protocol, moment.world) !== undefined)).toEqual([true, true]);
    expect(lengthOf([scene()], 125)).toBe(shots.reduce((sum, { ms }) => sum + ms, 0));
  });
});
