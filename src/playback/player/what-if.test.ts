/** Time, Undo and links in a lesson's what-if. */
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { lessonsOnFile } from '../../../tools/course/lessons-on-file.ts';
import { type FakeTime, fakeTime } from '../../../tools/testing/fake-time.ts';
import { onScreen, playFor } from '../../../tools/testing/players.ts';
import { sampleLesson, samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { addressOf, type LessonRoute, openLesson } from '../../stored/links/open-lesson.ts';
import { allProtocols } from '../../protocols/index.ts';
import { readRoute } from '../links/route.ts';
import type { LessonPlayer } from './lesson-player.ts';
import { restoreLessonState, saveLessonState } from './lesson-state.ts';
import { setAudience } from '../../app/stop/audience.ts';
import { embeddedLesson } from '../../features/teach/embed/embedded-lesson.ts';
import { nextMessage } from '../../simulator/timeline/timeline.ts';

const protocols = await allProtocols();
const sample = sampleLesson();
const crash = (node: string) => ({ kind: 'crash', node }) as const;
let time: FakeTime;

beforeEach(() => {
  time = fakeTime();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});

async function reading(stop: number = STOPS.settled) {
  const lesson = samplePlayer(sample);
  await playFor(lesson, 'reader');
  lesson.go(stop);
  return lesson;
}
const down = ({ player }: LessonPlayer) =>
  player.moment().world.nodes.flatMap(({ id, up }) => (up ? [] : id));

describe('time', () => {
  it('stands still until the last hold ends, also in a second window, which keeps the outcome hidden', async () => {
    const [lesson, other] = [await reading(0), await reading(0)];
    lesson.next();
    time.pass(1500);
    const [releases, before, { t }] = [
      [lesson.player.hold(), lesson.player.hold()],
      onScreen(lesson),
      lesson.player.head,
    ];
    restoreLessonState(other, saveLessonState(lesson));
    releases[0]!();
    time.pass(60_000);
    expect(before).toMatchObject({ mode: 'animating' });
    expect([onScreen(lesson), onScreen(other), lesson.player.head.t]).toEqual([before, before, t]);
    releases[1]!();
    time.pass(60_000);
    expect(lesson.store.getState().mode).toBe('resting');
  });

  it('stays paused through two faults, which then play together', async () => {
    const lesson = await reading();
    const release = lesson.player.hold();
    lesson.toggle();
    release();
    const { t } = lesson.player.head;
    for (const node of ['S1', 'S2']) {
      lesson.player.act(crash(node));
      time.pass(5000);
    }
    expect([down(lesson), lesson.player.head.t]).toEqual([['S1', 'S2'], t]);
    lesson.toggle();
    time.pass(5000);
    expect(lesson.player.head.t).toBeGreaterThan(t);
  });

  it('waits for the explanations, and then ends at the same outcome', async () => {
    const [ready, late] = [await reading(), samplePlayer(sample)];
    setAudience(late, 'reader');
    late.go(STOPS.settled);
    for (const { player } of [ready, late]) player.act(crash('S1'));
    time.pass(60_000);
    expect(late.player.moment().by).toBe('user');
    await new Promise((resolve) => late.player.store.subscribe(({ isHeld }) => isHeld || resolve(0)));
    time.pass(60_000);
    expect(onScreen(late)).toEqual(onScreen(ready));
  });
});

it('steps by message for a frame’s host, as it did in 1.0.0', async () => {
  const lesson = await reading();
  const frame = embeddedLesson(lesson);
  lesson.player.act(crash('S1'));
  const { index } = lesson.player.moment();
  frame.next();
  const first = lesson.player.moment().index;
  expect(first).toBe(nextMessage(lesson.player.run().branch, index, 1));
  frame.next();
  frame.back();
  expect([lesson.store.getState().mode, lesson.player.moment().index]).toEqual(['what-if', first]);
  frame.back();
  expect(lesson.store.getState()).toMatchObject({ mode: 'resting', stopIndex: STOPS.settled });
});

describe('Undo', () => {
  it('brings back a what-if that Next has ended', async () => {
    const lesson = await reading();
    lesson.player.act(crash('S1'));
    lesson.next();
    const outcome = onScreen(lesson);
    lesson.next();
    expect([lesson.store.getState().mode, down(lesson)]).toEqual(['resting', []]);
    lesson.player.undo();
    expect(onScreen(lesson)).toEqual(outcome);
  });

  it('takes back, one by one, the actions of another window', async () => {
    const [lesson, other] = [await reading(), await reading()];
    const earlier = ['S1', 'S2'].map((node) => {
      const before = onScreen(lesson);
      lesson.player.act(crash(node));
      lesson.player.finish();
      return before;
    });
    restoreLessonState(other, saveLessonState(lesson));
    expect([1, 2].map(() => (other.player.undo(), onScreen(other)))).toEqual(earlier.toReversed());
    expect(other.player.canUndo()).toBe(false);
  });

  it('does not reach back to another stop, and Redo ends with a new action', async () => {
    const lesson = await reading();
    lesson.player.act(crash('S1'));
    lesson.player.undo();
    lesson.player.act(crash('S2'));
    lesson.player.redo();
    expect(down(lesson)).toEqual(['S2']);
    lesson.go(0);
    expect(lesson.player.canUndo()).toBe(false);
  });
});

describe('a comparison', () => {
  function opened(address: string) {
    const route = readRoute(address) as LessonRoute;
    const lesson = lessonsOnFile()
      .find(({ id }) => id === route.lesson)!
      .read();
    const stopNumber = lesson.steps.find(({ id }) => id === route.step)!.stops!.indexOf(route.stop!);
    const beside = { protocol: protocols[lesson.beside!.protocol]! };
    return openLesson(lesson, protocols[lesson.protocol]!, beside, { ...route, stopNumber }).lessonPlayer;
  }
  const OWL = '#/lesson/paxos-why-every-rule/lowest?stop=propose-owl';

  it('keeps its violation in a link, even in one from 1.0.0, which names only the first run’s actions', async () => {
    const lesson = opened(OWL);
    await playFor(lesson, 'class');
    lesson.player.act(crash('A2'));
    lesson.next();
    const violations = ({ player, beside }: LessonPlayer) =>
      [player, beside!].map((one) => one.moment().broken.length > 0);
    const [linked, old] = [addressOf(lesson), addressOf(lesson).replace(/&v\w+=[^&]*/g, '')].map(opened);
    expect([lesson, linked!, old!].map(violations)).toEqual(Array(3).fill([false, true]));
    old!.endWhatIf();
    expect(onScreen(old!)).toEqual(onScreen(opened(OWL)));
  });

  it('refuses a link whose action comes before its fork', () => {
    expect(onScreen(opened(`${OWL}&from=123&do=5.380.crash.A2`))).toEqual(onScreen(opened(OWL)));
  });

  it('begins a what-if with a fault that only the second run can have', () => {
    const lesson = opened('#/lesson/nakamoto/partition?stop=split');
    expect(lesson.beside!.act(crash('S1'))).toBe(true);
    expect(lesson.store.getState().mode).toBe('what-if');
  });

  it('keeps the second run at the end of the stop while the reader looks ahead', () => {
    const lesson = opened(OWL);
    lesson.player.toEnd();
    expect(lesson.player.moment().index).toBeGreaterThan(lesson.currentStop().to);
    expect(lesson.beside!.moment().index).toBe(lesson.currentStop().beside!.to);
  });
});
