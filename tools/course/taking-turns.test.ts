// @module-tag slow
/** In every lesson, watching and reading take turns, and the stated minutes allow for both. */
import { describe, expect, it } from 'vitest';
import { plain, plainProse } from '../../src/course/lesson/lesson.ts';
import { lastMainStop } from '../../src/course/lesson/stops.ts';
import { readingTime } from '../../src/playback/player/autoplay.ts';
import { createLessonPlayer, type LessonPlayer } from '../../src/playback/player/lesson-player.ts';
import { currentStopView } from '../../src/playback/player/stop-view.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { course } from '../release/test-support.ts';
import { fakeTime } from '../testing/fake-time.ts';

const protocols = await allProtocols();

describe.each([...course.values()])('$id', (lesson) => {
  const open = (): LessonPlayer =>
    createLessonPlayer(
      lesson,
      protocols[lesson.protocol]!,
      lesson.beside && { protocol: protocols[lesson.beside.protocol]! },
    );

  it('starts each animation beside one short line at most, which tells nobody to watch later', () => {
    fakeTime();
    const lessonPlayer = open();
    for (const [index, stop] of lessonPlayer.playback.stops.entries()) {
      lessonPlayer.go(index, true);
      if (lessonPlayer.store.getState().mode !== 'animating') continue;
      const { step, cue, text, lead } = currentStopView(lessonPlayer);
      const line = cue ? plain(cue) : plainProse(text.flatMap(({ prose }) => prose));
      const place = `${step.id}, stop ${stop.stopNumber}`;
      const limit = stop.answers.length > 0 && !stop.invitations ? 0 : 24;
      expect((line.match(/\S*\w\S*/g) ?? []).length, place).toBeLessThanOrEqual(limit);
      if (!/\bWatch\b|:$/.test(line)) expect(plainProse(lead), place).not.toMatch(/\bWatch\b|:$/);
    }
  });

  it('can be watched and then read in half of its minutes, which leaves the rest for thinking', () => {
    const time = fakeTime();
    const lessonPlayer = open();
    const { store, playback } = lessonPlayer;
    let ms = 0;
    for (let index = 0; index <= lastMainStop(lesson, playback.stops); index++) {
      lessonPlayer.go(index, true);
      for (;;) {
        for (; store.getState().mode === 'animating'; ms += 500) time.pass(500);
        ms += readingTime(lessonPlayer);
        if (store.getState().mode !== 'awaiting-move') break;
        lessonPlayer.next();
      }
    }
    expect(ms / 60_000).toBeLessThanOrEqual(lesson.minutes / 2);
  });
});
