/** Watching and reading take turns. */
import { beforeEach, describe, expect, it } from 'vitest';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { SAMPLE_LESSON, sampleLesson, samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { plain, plainProse } from '../../course/lesson/lesson.ts';
import type { LessonPlayer } from './lesson-player.ts';
import { currentStopView, type StopScreen } from './stop-view.ts';

const REASON =
  'Its timer expires before any other does, and both of the other servers still have their votes to give';
const LONG = `S1 wins term 1. ${REASON}.`;
const HEADLINE = '> [!headline] S1 is elected.';

let time: FakeTime;
beforeEach(() => void (time = fakeTime()));

/** A player that has just started the stop with this text and these lines below it. */
function playing(text: string, below = `=> elect S1\n\n${HEADLINE}`): LessonPlayer {
  const opening = SAMPLE_LESSON.slice(0, SAMPLE_LESSON.indexOf('S1 wins'));
  const lessonPlayer = samplePlayer(sampleLesson(`${opening}${text}\n${below}\n\nThe end.\n=> stop\n`));
  lessonPlayer.next();
  return lessonPlayer;
}

function shown(lessonPlayer: LessonPlayer, screen?: StopScreen): string {
  const { cue, text } = currentStopView(lessonPlayer, screen);
  return cue ? plain(cue).trim() : plainProse(text.flatMap(({ prose }) => prose));
}

describe('the line beside a moving picture', () => {
  it.each([
    ['the first sentence, and never the headline', LONG, undefined, 'S1 wins term 1.'],
    ['a short text itself', 'Who goes first? S1 does.', undefined, 'Who goes first? S1 does.'],
    [
      'not ended by an abbreviation',
      `It is \`S1\`, e.g. now. It wins. ${REASON}.`,
      '=> elect S1',
      'It is S1, e.g. now.',
    ],
    [
      'a whole text that the animation completes',
      `${REASON}. Watch S1:`,
      '=> elect S1',
      `${REASON}. Watch S1:`,
    ],
    ['a first sentence without spaces', `S1が当選する。${REASON}.`, '=> elect S1', 'S1が当選する。'],
    ['the first item of a list', `1. S1 runs.\n2. ${REASON}.`, '=> elect S1', 'S1 runs.'],
    ['a first sentence of any length', `${REASON}. It wins.`, '=> elect S1', `${REASON}.`],
    ['there during one quick change too', LONG, `=> crash S1\n\n${HEADLINE}`, 'S1 wins term 1.'],
  ])('is %s', (_, text, below, line) => {
    expect(shown(playing(text, below))).toBe(line);
  });

  it('alone sets the pause before the motion, and hides the caption', () => {
    const pauseOf = (one: LessonPlayer): number => one.scheduleOf(one.currentStop()).legs[0]!.rest;
    expect(pauseOf(playing(LONG))).toBe(pauseOf(playing('S1 wins term 1.')));
    expect(pauseOf(playing(LONG))).toBeLessThan(
      pauseOf(playing('S1 is elected, because its timer is the first to expire.')),
    );
    expect(currentStopView(playing(LONG)).hidden.caption).toBe(true);
  });
});

describe('the paragraph', () => {
  it.each<[string, (lessonPlayer: LessonPlayer) => void]>([
    ['at the end', () => time.pass(60_000)],
    ['with an impatient Next', (one) => one.next()],
    ['in a pause', (one) => one.toggle()],
  ])('comes %s, and stays when the picture moves again', (_, rest) => {
    const lessonPlayer = playing(LONG);
    time.pass(100);
    rest(lessonPlayer);
    expect(shown(lessonPlayer)).toContain(LONG);
    lessonPlayer.replayStop();
    expect([lessonPlayer.player.position().time, shown(lessonPlayer)]).toEqual(['playing', LONG]);
  });

  it('comes while a move is awaited, and stays after it', () => {
    const lessonPlayer = playing(LONG, '=> your move\n=> crash S3\n=> elect S1');
    expect([lessonPlayer.store.getState().mode, shown(lessonPlayer)]).toEqual(['awaiting-move', LONG]);
    lessonPlayer.next();
    expect([lessonPlayer.store.getState().mode, shown(lessonPlayer)]).toEqual(['animating', LONG]);
  });

  it('does not wait with reduced motion, or for a screen reader', () => {
    expect(shown(playing(LONG), { isStill: true })).toBe(LONG);
    expect(plainProse(currentStopView(playing(LONG)).text[0]!.prose)).toBe(LONG);
  });

  it('waits again when the stop is opened anew', () => {
    const lessonPlayer = playing(LONG);
    lessonPlayer.next();
    lessonPlayer.go(1, true);
    expect(shown(lessonPlayer)).toBe('S1 wins term 1.');
  });

  it('announces no answer early, even in a pause or with reduced motion', () => {
    const lessonPlayer = samplePlayer();
    lessonPlayer.go(STOPS.answersOne, true);
    expect([shown(lessonPlayer), shown(lessonPlayer, { isStill: true })]).toEqual(['', '']);
    lessonPlayer.toggle();
    expect(shown(lessonPlayer)).toBe('');
    lessonPlayer.next();
    expect(shown(lessonPlayer)).toBe('S2 wins term 2.');
  });

  it('gets its reading time after the motion in autoplay', () => {
    const lessonPlayer = playing(LONG, '=> elect S1\n\nIt leads.\n=> settle');
    lessonPlayer.go(0);
    lessonPlayer.toggle();
    lessonPlayer.player.finish();
    // Nobody reads its 23 words in four seconds.
    time.pass(4000);
    expect(lessonPlayer.store.getState()).toMatchObject({ stopIndex: 1, mode: 'resting' });
    time.pass(2500);
    expect(lessonPlayer.store.getState().stopIndex).toBe(2);
  });
});
