import { beforeEach, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import type { Shortcut } from '../shell/keyboard.ts';
import { isOnScript } from '../../../tools/testing/players.ts';

vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
const { lessonShortcuts } = await import('./shortcuts.ts');
const { labShortcuts } = await import('./lab-shortcuts.ts');

beforeEach(() => void fakeTime());

function page() {
  const lesson = samplePlayer();
  const [onSelect, onNext, onCrashLeader, ignore] = [vi.fn(), vi.fn(), vi.fn(), vi.fn()];
  const selection = { kind: 'node', id: 'S3' } as const;
  const commonShortcuts = {
    player: lesson.player,
    selection,
    onSelect,
    onHelp: ignore,
    onPartition: ignore,
    onShare: ignore,
  };
  const pressIn = (shortcuts: readonly Shortcut[]) => (key: string) =>
    shortcuts.find(({ keys, when }) => keys.includes(key) && (when?.() ?? true))!.run!();
  return {
    lesson,
    onSelect,
    onNext,
    onCrashLeader,
    inLesson: pressIn(lessonShortcuts({ ...commonShortcuts, lesson, onNext, onOverview: ignore })),
    inLab: pressIn(labShortcuts({ ...commonShortcuts, onReset: ignore, onCrashLeader })),
  };
}

it('moves through a lesson', () => {
  const { lesson, inLesson } = page();
  const stops = ['End', '←', '↑', '↓', 'Home'].map(
    (key) => (inLesson(key), lesson.store.getState().stopIndex),
  );
  expect(stops).toEqual([STOPS.last, STOPS.asksMany, STOPS.asksOne, STOPS.answersOne, 0]);
});

it('picks options counted from 1, and reveals an answer only at a question', () => {
  const { lesson, inLesson, onNext } = page();
  inLesson('A');
  lesson.go(STOPS.asksOne);
  for (const key of ['3', 'A']) inLesson(key);
  expect([Object.values(lesson.store.getState().picks), onNext.mock.calls.length]).toEqual([[[2]], 1]);
});

it('crashes and restarts the selected node rather than the leader, and R returns from that what-if', () => {
  const { lesson, inLesson, inLab, onCrashLeader } = page();
  const isUpAfter = (press: (key: string) => void) => (press('C'), lesson.player.moment().world.nodes[2]!.up);
  expect([isUpAfter(inLesson), isUpAfter(inLab), isOnScript(lesson)]).toEqual([false, true, false]);
  inLesson('R');
  expect([isOnScript(lesson), onCrashLeader.mock.calls]).toEqual([true, []]);
});

it('selects only nodes that exist, and changes the speed', () => {
  const { lesson, inLab, onSelect } = page();
  for (const key of ['1', '4']) inLab(key);
  expect(onSelect.mock.calls).toEqual([[{ kind: 'node', id: 'S1' }]]);
  expect(['=', '-', '-'].map((key) => (inLab(key), lesson.player.store.getState().speed))).toEqual([
    2, 1, 0.5,
  ]);
});
