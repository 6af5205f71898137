import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { fakeTime } from '../../../tools/testing/fake-time.ts';
import { sampleLesson, samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { isPresenting, present, presentingStore } from '../shell/presenting.ts';
import { isOver, presentationShortcuts } from './presentation-keys.ts';
import { createPresentation, type PresentationStore, SCALES } from './presentation.ts';
import { revealedVotes } from './revealed-votes.ts';
import { currentResults } from './vote-results.ts';

const lesson = sampleLesson();
let lessonPlayer: LessonPlayer;
let presentation: PresentationStore;
let digits: string;
const state = () => presentation.getState();

/** Returns whether presentation mode handled the last key. Otherwise it would go to the lesson. */
function press(...names: string[]) {
  const shortcuts = presentationShortcuts({
    lessonPlayer,
    presentation,
    onSpeaker: () => undefined,
    onPalette: () => undefined,
    mouse: () => [0.95, 0.5],
    typed: { read: () => digits, write: (typed) => void (digits = typed) },
    isSpeaker: false,
  });
  return names
    .map((name) => {
      const shortcut = shortcuts.find(
        ({ keys, run, when }) => run && keys.includes(name) && (when?.() ?? true),
      );
      shortcut?.run!();
      return shortcut !== undefined;
    })
    .at(-1);
}

beforeEach(() => {
  fakeTime();
  vi.stubGlobal('document', { querySelector: () => null });
  [lessonPlayer, presentation, digits] = [samplePlayer(lesson), createPresentation(), ''];
  present(true);
});
afterEach(() => {
  presentingStore.setState(presentingStore.getInitialState(), true);
  revealedVotes.setState({}, true);
});

it('counts hands at a question, in two rounds', () => {
  lessonPlayer.go(STOPS.asksOne);
  press('1', '1', '3', '9', 'Shift code:Digit1', 'V', '2');
  expect(Object.values(state().votes)).toEqual([
    {
      round: 1,
      rounds: [
        [1, 0, 1],
        [0, 1, 0],
      ],
    },
  ]);
});

it('goes to a typed step elsewhere, if it exists', () => {
  press('4', 'Enter');
  expect([lessonPlayer.currentStop().step, digits]).toEqual([0, '']);
  press('3', 'Enter');
  expect([lessonPlayer.currentStop().step, state().votes]).toEqual([2, {}]);
});

it('shows the results between an answer and the next stop, but only if somebody voted', () => {
  const isShown = () => currentResults(lessonPlayer, presentation)?.isShown;
  lessonPlayer.go(STOPS.answersOne);
  expect(press('→')).toBe(false);
  lessonPlayer.go(STOPS.asksOne);
  expect(press('1', '→')).toBe(false);
  press('I');
  lessonPlayer.go(STOPS.answersOne);
  expect(isShown()).toBe(false);
  expect([press('→'), isShown(), press('→'), press('←'), isShown()]).toEqual([
    true,
    true,
    false,
    true,
    false,
  ]);
});

it('hides the results for a second round, and while phones vote', () => {
  lessonPlayer.go(STOPS.asksOne);
  press('1', 'I', 'V');
  expect(currentResults(lessonPlayer, presentation)!.isShown).toBe(false);
  revealedVotes.setState({ isPolling: true });
  expect(press('I')).toBe(false);
});

it('enters the closing slide after the last stop, and leaves it backward', () => {
  lessonPlayer.go(STOPS.last);
  expect([press('←'), press('→'), isOver(lessonPlayer, state())]).toEqual([false, true, true]);
  expect([press('←'), isOver(lessonPlayer, state())]).toEqual([true, false]);
});

it('keeps the text size and the zoom within their limits', () => {
  press(...SCALES.map(() => '+'), 'Z', '→', '↑');
  expect(state()).toMatchObject({ scale: SCALES.at(-1), zoom: [1, 0.4] });
  press(...SCALES.map(() => '_'), 'Z');
  expect(state()).toMatchObject({ scale: SCALES[0], zoom: null });
});

it('ends one thing at a time with Esc', () => {
  press('L', 'Z', '2');
  const active = [1, 2, 3, 4].map(() => {
    press('Esc');
    return [digits, state().zoom, state().tool !== 'none', isPresenting()].filter(Boolean).length;
  });
  expect(active).toEqual([3, 2, 1, 0]);
  expect(press('L')).toBe(false);
});
