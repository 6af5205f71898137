import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parsed, play } from '../../../../tools/release/test-support.ts';
import { embeddedLesson } from './embedded-lesson.ts';
import { beginSplice } from './splice.ts';

const lesson = parsed(
  ['A', 'B'].map((name) => `## ${name}\n\n~~~predict\n${name}?\n- [x] Yes\n- [ ] No\n~~~\n`).join('\n'),
);

function student() {
  const lessonPlayer = play(lesson);
  const view = embeddedLesson(lessonPlayer);
  const posted: { subject: string; score?: number }[] = [];
  const migrate = vi.spyOn(view, 'migrate');
  const onBlocked = vi.fn();
  const splice = beginSplice(
    view,
    { post: (data) => posted.push(data as (typeof posted)[number]) },
    onBlocked,
  );
  view.listen(splice.changed, () => undefined);
  return {
    view,
    splice,
    posted,
    onBlocked,
    answer(question: number, option: number) {
      lessonPlayer.go(2 * question);
      lessonPlayer.pick(option);
      lessonPlayer.go(2 * question + 1);
    },
    async reply(fields: object) {
      splice.handleMessage({ subject: 'SPLICE.getState.response', ...fields });
      // A migration loads code in several stages, which takes real time.
      await Promise.allSettled(migrate.mock.results.map(({ value }) => value as Promise<unknown>));
      await vi.advanceTimersByTimeAsync(0);
    },
    async scores() {
      await vi.advanceTimersByTimeAsync(600_000);
      return posted.flatMap(({ score }) => score ?? []);
    },
  };
}

function halfDone() {
  const earlier = student();
  earlier.answer(0, 0);
  return earlier.view.state();
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('reports nothing until a slow host replies, then merges both attempts', async () => {
  const now = student();
  now.answer(0, 1);
  now.answer(1, 0);
  expect(await now.scores()).toEqual([]);
  expect(now.onBlocked).toHaveBeenLastCalledWith('waiting');
  expect(now.posted.length).toBeGreaterThan(1);
  await now.reply({ state: halfDone() });
  expect(await now.scores()).toEqual([1]);
  expect(now.view.progress().step).toBe('b');
  expect(now.onBlocked).toHaveBeenLastCalledWith(undefined);
});

it.each([undefined, null, '', 'null', {}])('treats the state %j as a first attempt', async (state) => {
  const now = student();
  await now.reply({ state });
  expect(await now.scores()).toEqual([]);
  now.answer(0, 0);
  expect(await now.scores()).toEqual([0.5]);
});

it('restores a state that comes back as JSON text', async () => {
  const now = student();
  await now.reply({ state: JSON.stringify(halfDone()) });
  expect([now.view.score(), await now.scores()]).toEqual([0.5, []]);
});

it.each([
  ['a newer record', () => ({ state: { ...halfDone(), v: 2 } }), 'newer'],
  ['a damaged record', () => ({ state: { ...halfDone(), grade: 7 } }), 'unreadable'],
  ['a truncated record', () => ({ state: JSON.stringify(halfDone()).slice(0, 50) }), 'unreadable'],
  ['the record of another lesson', () => ({ state: { ...halfDone(), place: 'lesson/other' } }), 'unreadable'],
  ['a record whose lookup failed', () => ({ error: { code: 'timeout' } }), 'waiting'],
])('never overwrites %s', async (_, fields, blocker) => {
  const now = student();
  await now.reply(fields());
  now.answer(0, 1);
  expect(await now.scores()).toEqual([]);
  expect(now.onBlocked).toHaveBeenLastCalledWith(blocker);
});

it('reports to a silent host once told that there is no record, and still merges a late reply', async () => {
  const now = student();
  now.answer(1, 0);
  now.splice.assumeNoRecord();
  expect(await now.scores()).toEqual([0.5]);
  await now.reply({ state: halfDone() });
  expect(await now.scores()).toEqual([0.5, 1]);
});

it('reports an answer while its animation is still playing', async () => {
  const now = student();
  await now.reply({});
  vi.spyOn(now.view, 'progress').mockReturnValue({ ...now.view.progress(), playing: true });
  now.answer(0, 0);
  for (let frame = 0; frame < 30; frame++) {
    now.splice.changed();
    vi.advanceTimersByTime(16);
  }
  expect(now.posted.at(-1)?.score).toBe(0.5);
});

it('keeps the grade when the instructor changes the range of steps', async () => {
  const now = student();
  await now.reply({ state: { ...halfDone(), place: 'lesson/a/a..a' } });
  now.answer(1, 0);
  expect(await now.scores()).toEqual([1]);
});
