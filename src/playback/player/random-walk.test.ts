/** Presses random keys in every lesson, and compares a second window, a link, a reload and Undo with what was on screen. */
import { describe, expect, it, vi } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { onScreen, playFor } from '../../../tools/testing/players.ts';
import { diceOf } from '../../../tools/testing/dice.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';
import { messageActionsOf } from '../../app/workbench/action-menus.ts';
import { nodeActionsOf } from '../../app/workbench/node-actions.ts';
import { askWhy } from '../../app/workbench/shown-explanation.ts';
import type { Lesson } from '../../course/lesson/lesson.ts';
import { allProtocols } from '../../protocols/index.ts';
import { readRoute } from '../links/route.ts';
import { numberedRun } from './figure-runs.ts';
import { isInvited } from './invited-move.ts';
import type { Audience } from './lesson-player-types.ts';
import { createLessonPlayer, type LessonPlayer } from './lesson-player.ts';
import { lessonStateKey, readLessonState, restoreLessonState, saveLessonState } from './lesson-state.ts';
import type { Player } from './player.ts';
import { shownBeside } from './shown-beside.ts';
import { movesAllowedBy } from '../../app/workbench/task-input.ts';
import { courseChallenges } from '../../../tools/course/challenges.ts';

const protocols = await allProtocols();
const partsOf = (lesson: Lesson) =>
  [
    lesson,
    protocols[lesson.protocol]!,
    lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
  ] as const;
const stored = (source: LessonPlayer) =>
  readLessonState(JSON.parse(JSON.stringify(saveLessonState(source))), Infinity)!;

const nodeMenu = (player: Player, i: number) => {
  const { world } = player.moment();
  return nodeActionsOf(player.run(), world, world.nodes[i % world.nodes.length]!);
};
const messageOffers = (player: Player) => {
  const { world } = player.moment();
  return world.inFlight
    .flatMap((one) => messageActionsOf(world, one))
    .filter(({ isDisabled, action }) => !isDisabled && movesAllowedBy(player)?.(action) !== false);
};
const anyOf = <T>(list: readonly T[], i: number) => list[i % list.length];

const ACTIONS = Object.entries({
  crash: (player: Player, i: number) => nodeMenu(player, i).power.action,
  isolate: (player: Player, i: number) => nodeMenu(player, i).network.action,
  other: (player: Player, i: number) => anyOf(nodeMenu(player, i).others, i >> 3)?.action,
  message: (player: Player, i: number) => anyOf(messageOffers(player), i)?.action,
  invited: (player: Player) => player.invitation()?.moves[0],
});
const KEYS = Object.entries<(lesson: LessonPlayer, side: Player, i: number) => unknown>({
  next: (lesson) => lesson.next(),
  back: (lesson) => lesson.back(),
  replay: (lesson) => lesson.replayStop(),
  down: (lesson) => lesson.nextStep(),
  play: ({ player }) => player.toggle(),
  '[': ({ player }) => player.stepMessage(-1),
  ']': ({ player }) => player.stepMessage(1),
  end: ({ player }) => player.toEnd(),
  seek: ({ player }, _, i) => player.seek(player.head.t - i / 10),
  branch: ({ player }, _, i) => player.goTo(i % player.store.getState().runs.length, player.moment().index),
  undo: ({ player }) => player.undo(),
  redo: ({ player }) => player.redo(),
  why: (_, side) => askWhy(side, 'event.1'),
  run: (lesson, _, i) =>
    lesson.comparison() && numberedRun(lesson.comparison()!, i % 3) && lesson.showRun(i % 3),
});

async function walk(lesson: Lesson, seed: number, audience: Audience, from?: number) {
  const time = fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const below = diceOf(seed, lesson.id);
  const windows = [0, 1].map(() => createLessonPlayer(...partsOf(lesson)));
  const { stops, branch, beside } = windows[0]!.playback;
  const scriptLengths = () => [branch.moments.length, beside?.branch.moments.length];
  const [lengths, stop] = [scriptLengths(), from ?? below(stops.length)];
  for (const one of windows) {
    await playFor(one, audience);
    one.go(stop, seed % 2 === 0);
  }
  let story = `${audience} ${seed} at ${stop}:`;
  for (let n = 0; n < 10; n++) {
    const [own, other] = (below(4) === 0 ? windows.toReversed() : windows) as [LessonPlayer, LessonPlayer];
    const { player } = own;
    const [side, i] = [(below(2) === 0 && shownBeside(own)) || player, below(1000)];
    // As between real windows, a state is sent only if its key has changed.
    let sent = lessonStateKey(saveLessonState(own));
    const send = () => {
      const key = lessonStateKey(saveLessonState(own));
      if (key !== sent) restoreLessonState(other, stored(own));
      sent = key;
    };
    if (below(5) < 2) {
      const [name, choose] = anyOf(ACTIONS, below(1000))!;
      // A press in a challenge first finishes the last move.
      if (player.task()) player.finish();
      send();
      const [action, before] = [choose(side, i), onScreen(own)];
      story += ` ${name}${side === player ? '' : '-right'}`;
      if (!action || movesAllowedBy(player)?.(action) === false) continue;
      expect(side.act(action), story).toBe(true);
      if (below(2) === 0) {
        player.pause();
        const after = onScreen(own);
        player.undo();
        expect(onScreen(own), `${story}, undone`).toEqual(before);
        player.redo();
        expect(onScreen(own), `${story}, redone`).toEqual(after);
      }
    } else {
      const [name, press] = anyOf(KEYS, below(1000))!;
      story += ` ${name}`;
      press(own, side, i);
    }
    send();
    time.pass(below(3) * 900);
    if (player.store.getState().playing && below(2) === 0) continue;
    player.finish();
    player.stop();
    send();
    expect(onScreen(other), `${story}, in the other window`).toEqual(onScreen(own));
    const { lessonPlayer: linked, warning } = openLesson(
      ...partsOf(lesson),
      readRoute(addressOf(own)) as LessonRoute,
    );
    expect([warning, onScreen(linked)], `${story}, at ${addressOf(own)}`).toEqual([undefined, onScreen(own)]);
    const reloaded = createLessonPlayer(...partsOf(lesson));
    restoreLessonState(reloaded, stored(own));
    expect(onScreen(reloaded), `${story}, reloaded`).toEqual(onScreen(own));
  }
  for (const one of windows) one.close();
  expect(scriptLengths(), story).toEqual(lengths);
}

/** Tries every item of every message's menu, in both runs. */
function actOnEveryMessage(lesson: LessonPlayer) {
  for (const side of [lesson.player, shownBeside(lesson)].filter((one) => one !== undefined))
    for (const { action } of messageOffers(side)) {
      const [{ index }, move, before] = [side.moment(), lesson.player.invitation(), onScreen(lesson)];
      const place = `${action.kind} at ${addressOf(lesson)}`;
      expect(side.act(action), place).toBe(true);
      if (side.task()) expect(side.run().branch.moments[index + 1]!.action, place).toEqual(action);
      else if (!move || !isInvited(move, action))
        expect([lesson.store.getState().mode, side.moment().index, side.moment().action], place).toEqual([
          'what-if',
          index + 1,
          action,
        ]);
      side.undo();
      expect(onScreen(lesson), place).toEqual(before);
    }
}

describe.each(courseChallenges())('the challenge $id', ({ lesson, stopIndex }) => {
  it('is the same in windows, links and Undo', async () => {
    for (let seed = 0; seed < 3; seed++) await walk(lesson, seed, 'nobody', stopIndex);
  });

  it('is so in more walks', { tags: 'slow' }, async () => {
    for (let seed = 3; seed < 10; seed++) await walk(lesson, seed, 'nobody', stopIndex);
  });
});

describe.each(lessonsOnFile())('$id', ({ read }) => {
  it('shows the same runs in a second window, a link and a reload, and undoes any action', async () => {
    for (let seed = 0; seed < 4; seed++) await walk(read(), seed, seed === 0 ? 'class' : 'nobody');
  });

  it('does so in many more walks, with what-ifs that play', { tags: 'slow' }, async () => {
    for (let seed = 4; seed < 50; seed++)
      await walk(read(), seed, anyOf(['class', 'reader', 'nobody'] as const, seed)!);
  });

  it('takes every action that it offers on a message', () => {
    fakeTime();
    const lesson = createLessonPlayer(...partsOf(read()));
    for (const [index, { invitations = [] }] of lesson.playback.stops.entries()) {
      lesson.go(index, true);
      for (const _ of invitations) {
        lesson.player.finish();
        actOnEveryMessage(lesson);
        lesson.next();
      }
      lesson.go(index);
      const comparison = lesson.comparison();
      if (!comparison) actOnEveryMessage(lesson);
      else
        for (let run = 0; numberedRun(comparison, run); run++) {
          lesson.showRun(run);
          actOnEveryMessage(lesson);
        }
    }
  });
});
