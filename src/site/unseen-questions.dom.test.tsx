// @vitest-environment dom
/** No key, list, timeline, message or link shows an answer, or uses up an attempt, before its question has been open. */
import { act } from '@testing-library/react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  all,
  click,
  press,
  renderedProp,
  settle,
  show,
  text,
  withCleanPage,
} from '../../tools/testing/dom.ts';
import { next, option } from '../../tools/testing/pages.tsx';
import { stubCheckWorker } from '../../tools/testing/sample-lecture.ts';
import { SAMPLE_LESSON, sampleLesson } from '../../tools/testing/sample-lesson.ts';
import { parseLecture } from '../course/lecture/parse.ts';
import { readRoute } from '../playback/links/route.ts';
import type { LessonPlayer } from '../playback/player/lesson-player.ts';
import { LessonPage } from '../app/lesson/LessonPage.tsx';
import { allAnswers } from '../app/course/answers.ts';
import { withRuns } from '../app/course/loaded-lesson.ts';
import type { LessonRoute } from '../stored/links/open-lesson.ts';
import { presentingStore } from '../app/shell/presenting.ts';
import { assignmentFor } from '../features/teach/assign/student/assignment.ts';
import { NO_WORK } from '../stored/grades/scoring.ts';
import { AssignmentView } from '../features/teach/assign/student/AssignmentView.tsx';
import { startSession } from '../features/teach/assign/student/session.ts';
import { EmbedLesson } from '../features/teach/embed/EmbedLesson.tsx';
import { begin } from '../features/teach/embed/frame.ts';
import { prepareLecture } from '../features/teach/lectures/content/load-lecture.ts';

const heard: { type?: string }[] = [];
const host = { postMessage: (data: object) => heard.push(data) };

const postToFrame = (message: object): boolean =>
  dispatchEvent(
    Object.assign(new Event('message'), { data: { parley: 1, ...message }, origin: 'null', source: parent }),
  );

withCleanPage();

const TEXT = `${SAMPLE_LESSON}\n## End {#end}\n\nThat is all.\n`;
const sample = (await withRuns(sampleLesson(TEXT)))!;

interface Screen {
  /** Opens it at the first stop of a step, and returns a count of the attempts that have been used. */
  readonly open: (step: string) => Promise<() => number>;
  readonly isScored: boolean;
}

async function openFrame(place: string, query = 'host=splice&restore=no'): Promise<() => number> {
  history.replaceState(null, '', `/?embed=1&${query}#/lesson/sample/${place}`);
  vi.stubGlobal('parent', host);
  begin([]);
  heard.length = 0;
  await show(
    <div style={{ overflowY: 'auto' }}>
      <EmbedLesson {...sample} route={readRoute(location.hash) as LessonRoute} />
    </div>,
  );
  return () => heard.filter(({ type }) => type === 'answer').length;
}

async function openLessonPage(step: string): Promise<() => number> {
  await show(<LessonPage {...sample} route={readRoute(`#/lesson/sample/${step}`) as LessonRoute} />);
  return () => Object.keys(allAnswers()).length;
}

async function openAssignment(step: string): Promise<() => number> {
  const ids = sample.lesson.steps.map(({ id }) => id);
  const items = ids.map((id) => `## {#${id} step=sample/${id}}`).join('\n\n');
  const { lecture } = parseLecture(`---\nlecture: 2\nid: work\ntitle: Work\n---\n\n${items}\n`);
  stubCheckWorker();
  const loaded = await prepareLecture('work', { ...lecture!, lessons: { sample: TEXT } });
  let work = NO_WORK;
  const session = startSession(await assignmentFor(loaded), {
    kind: 'browser',
    student: { name: 'Ada', id: '1' },
    read: () => work,
    write: (written) => void (work = written),
    commit: () => true,
  });
  onTestFinished(() => session.close());
  session.player.go(ids.indexOf(step));
  await show(<AssignmentView session={session} closed={<p>Closed</p>} />);
  return () => work.entries.size;
}

const SCREENS: Readonly<Record<string, Screen>> = {
  'a graded frame': { open: openFrame, isScored: true },
  'a frame on any page': { open: (step) => openFrame(step, ''), isScored: true },
  'an assignment': { open: openAssignment, isScored: true },
  'a lesson': { open: openLessonPage, isScored: false },
};

const NEXT_KEYS = ['PageDown', 'ArrowRight', 'Enter', ' ', 'n'];
const MOVING_KEYS = ['ArrowDown', 'ArrowUp', 'ArrowLeft', 'PageUp', 'Backspace', 'Home', 'End', ']'];
const OTHER_KEYS = [...'abcdefghijklmopqrstuvwxyz0123456789[-=,./?'.split(''), 'Tab', 'Escape', 'Delete'];

let lastPlayer: LessonPlayer;
/** An assignment's last page has none. */
const lessonPlayer = (): LessonPlayer => (lastPlayer = renderedProp('lessonPlayer') ?? lastPlayer);

const questionsShown = (selector: string): string[] =>
  all(selector).map((question) => text('.question-text', question));

/** S2 leads only in the answer to the first question. */
const showsNewLeader = (): boolean => {
  const { player, lesson } = lessonPlayer();
  const isBeforeAnswer = ['election', 'crash'].includes(lesson.steps[lessonPlayer().currentStop().step]!.id);
  return isBeforeAnswer && !player.moment().world.nodes[0]!.up && all('.question-answered').length === 0;
};

/** Does something several times, and returns what it gave away. Without a score, an answer may follow its open question. */
async function givenAway(
  screen: Screen,
  step: string,
  input: () => Promise<void>,
  times = 4,
): Promise<string[]> {
  const attempts = await screen.open(step);
  const [opened, faults] = [new Set<string>(), new Set<string>()];
  for (let i = 0; i < times; i++) {
    if (!screen.isScored)
      questionsShown('.question:not(.question-answered)').forEach((one) => opened.add(one));
    const before = lessonPlayer().player.store.getState();
    await input();
    for (const one of questionsShown('.question-answered')) if (!opened.has(one)) faults.add(one);
    if (showsNewLeader()) faults.add('the picture');
    if (screen.isScored && attempts() > 0) faults.add('an attempt');
    if (lessonPlayer().player.store.getState() === before) break;
  }
  presentingStore.setState(presentingStore.getInitialState(), true);
  return [...faults];
}

async function expectKeysSafe(screen: Screen, keys: readonly string[], shiftKey = false): Promise<void> {
  for (const step of ['election', 'end'])
    for (const key of keys) {
      const pressKey = (): Promise<void> => press(key, document.body, { shiftKey });
      expect
        .soft(await givenAway(screen, step, pressKey, key === ']' ? 16 : 5), `${key} at ${step}`)
        .toEqual([]);
    }
}

describe.each(Object.entries(SCREENS))('in %s', (_, screen) => {
  it('no key that moves gives an answer away', async () => {
    await expectKeysSafe(screen, MOVING_KEYS);
    await expectKeysSafe(screen, ['ArrowRight', 'ArrowLeft', ' '], true);
  });

  it('nor does any other key', { tags: 'slow' }, async () => {
    await expectKeysSafe(screen, OTHER_KEYS);
    await expectKeysSafe(screen, [...MOVING_KEYS, ...OTHER_KEYS], true);
  });

  it('nor does Back, or the timeline', async () => {
    expect(await givenAway(screen, 'end', () => click('Back'))).toEqual([]);
    const drag = (): Promise<void> => act(() => Promise.resolve(lessonPlayer().player.seek(1e6)));
    const toEnd = (): Promise<void> => act(() => Promise.resolve(lessonPlayer().player.toEnd()));
    for (const input of [drag, toEnd])
      for (const step of ['election', 'crash']) expect(await givenAway(screen, step, input, 1)).toEqual([]);
  });

  it('Next stops at the question, and then gives the point', async () => {
    for (const key of NEXT_KEYS) {
      const attempts = await screen.open('election');
      for (let i = 0; i < 12 && all('.question').length === 0; i++) await press(key);
      expect([questionsShown('.question:not(.question-answered)').length, attempts()], key).toEqual([1, 0]);
    }
    const attempts = await screen.open('crash');
    await click(option('S2'));
    // The second press skips the animation.
    for (const key of ['PageDown', 'PageDown']) await press(key);
    expect([text('.question-why'), attempts()]).toEqual([expect.stringMatching(/^Correct/), 1]);
  });
});

it.each(['a lesson', 'an assignment'])('the list of steps in %s leads to open questions', async (name) => {
  const entries = (): HTMLElement[] => all('dialog[open] :is(li, td, th) > button');
  await SCREENS[name]!.open('end');
  await press('o');
  const count = entries().length;
  expect(count).toBeGreaterThan(1);
  for (let i = 0; i < count; i++) {
    const choose = (): Promise<void> => press('o').then(() => click(entries()[i]!));
    expect(await givenAway(SCREENS[name]!, 'end', choose, 1)).toEqual([]);
  }
});

describe('a graded frame', () => {
  const screen = SCREENS['a graded frame']!;
  const send = (message: object) => async (): Promise<void> => {
    act(() => void postToFrame(message));
    await settle();
  };

  it.each([
    { type: 'goto', step: 'crash', beat: 1 },
    { type: 'goto', step: 'survivors', beat: 1 },
    { type: 'prev' },
    { type: 'play' },
  ])('gives nothing away for the message %j', async (message) => {
    for (const step of ['crash', 'end']) expect(await givenAway(screen, step, send(message))).toEqual([]);
  });

  it.each(['crash?beat=1', 'survivors?beat=1'])('opens a link to %s at its question', async (place) => {
    const attempts = await screen.open(place);
    expect([all('.question').length, all('.question-answered').length, attempts()]).toEqual([1, 0, 0]);
    await click(option('S2'));
    await next();
    expect(attempts()).toBe(1);
  });
});

it.each(['look=page', 'look=presentation'])(
  'an ungraded frame with %s shows the answer that its owner names, and reports no attempt',
  async (look) => {
    const attempts = await openFrame('crash?beat=1', look);
    act(() => void postToFrame({ type: 'goto', step: 'survivors', beat: 1 }));
    expect([location.hash, attempts()]).toEqual([expect.stringContaining('survivors?beat=1'), 0]);
  },
);
