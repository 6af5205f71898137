import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { SAMPLE_LESSON, sampleLesson, samplePlayer, STOPS } from '../../../tools/testing/sample-lesson.ts';
import { newSession } from '../../playback/player/channels.ts';
import { blackOut, endBlackout, isBlackedOut } from '../shell/presenting.ts';
import { vote } from './presentation-keys.ts';
import { addVotes, createPresentation } from './presentation.ts';
import { currentSession } from './session-id.ts';

vi.stubGlobal('window', { matchMedia: () => ({ matches: false }) });
const { joinSession } = await import('./session.ts');

const timer = { startedAt: null, spent: 5000 };
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: 20_000, interval: 2 });
let session: string;

beforeEach(() => {
  const stored = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  vi.stubGlobal('window', new EventTarget());
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  session = newSession();
});
afterEach(endBlackout);

function openWindow(text = SAMPLE_LESSON, startsOver = false) {
  const [played, presentation, onLesson] = [samplePlayer(sampleLesson(text)), createPresentation(), vi.fn()];
  const sync = joinSession({
    lesson: played.lesson.id,
    played,
    presentation,
    session,
    startsOver,
    onLesson,
    onOtherWindow: () => undefined,
  });
  onTestFinished(() => sync.close());
  return { played, presentation, onLesson, sync };
}

/** Counts a vote for S2, blacks out the screen and closes the window. */
function presentAndClose() {
  const { played, presentation, sync } = openWindow();
  played.go(STOPS.asksOne);
  const { options } = played.openQuestion()!.prediction;
  vote(played, presentation, (votes) =>
    addVotes(
      votes,
      options.findIndex(({ right }) => right),
      1,
    ),
  );
  presentation.setState({ timer });
  blackOut('black');
  sync.close();
  endBlackout();
  return presentation.getState().votes;
}

it('keeps the stop and the settings of two windows alike, in both directions', async () => {
  const [projector, presenter] = [openWindow(), openWindow()];
  presenter.played.go(STOPS.asksOne);
  await eventually(() => expect(projector.played.store.getState().stopIndex).toBe(STOPS.asksOne));
  projector.presentation.setState({ scale: 2 });
  await eventually(() => expect(presenter.presentation.getState().scale).toBe(2));
});

it('loses nothing that the two windows change at the same moment', async () => {
  const windows = [openWindow(), openWindow()] as const;
  for (const [round, scale] of ([1.3, 2] as const).entries()) {
    const [one, other] = round === 0 ? windows : [windows[1], windows[0]];
    const stopIndex = [STOPS.asksOne, STOPS.last][round]!;
    one.presentation.setState({ scale });
    other.presentation.setState({ timer: { ...timer, spent: scale } });
    other.played.go(stopIndex);
    for (const { played, presentation } of windows)
      await eventually(() =>
        expect([presentation.getState(), played.store.getState()]).toMatchObject([
          { scale, timer: { spent: scale } },
          { stopIndex },
        ]),
      );
  }
});

it('tells a window that the other has gone to another lesson', async () => {
  const first = openWindow();
  openWindow(SAMPLE_LESSON.replace('id: sample', 'id: other')).played.go(STOPS.last);
  await eventually(() => expect(first.onLesson).toHaveBeenCalledWith('other', undefined));
  expect(first.played.store.getState().stopIndex).toBe(0);
});

it('restores the votes, the timer and the blackout after a reload', () => {
  const votes = presentAndClose();
  expect(openWindow().presentation.getState()).toMatchObject({ votes, timer });
  expect([isBlackedOut(), currentSession()]).toEqual([true, session]);
});

it('keeps a blackout for another lesson only if the screen is still black', () => {
  const other = SAMPLE_LESSON.replace('id: sample', 'id: other');
  presentAndClose();
  openWindow(other).sync.close();
  expect(isBlackedOut()).toBe(false);
  blackOut('black');
  openWindow();
  expect(isBlackedOut()).toBe(true);
});

it('leaves the votes behind on starting over', () => {
  presentAndClose();
  expect(openWindow(SAMPLE_LESSON, true).presentation.getState().votes).toEqual({});
});

it('moves the votes with their question when the lesson was edited', async () => {
  presentAndClose();
  const { played, presentation } = openWindow(
    SAMPLE_LESSON.replace('## Crash', '## New\n\nText.\n\n## Crash'),
  );
  played.goToStep(2);
  const counts = played.openQuestion()!.prediction.options.map(({ right }) => Number(right));
  await eventually(() =>
    expect(presentation.getState().votes).toEqual({ '2.0': { round: 0, rounds: [counts, [0, 0, 0]] } }),
  );
});

it('a new presenter view takes over what the presentation began with, even if it changes something first', async () => {
  vi.stubGlobal('sessionStorage', { getItem: () => null, setItem: () => undefined });
  const [projector, presenter] = [false, true].map((isSpeaker) => {
    const [played, presentation] = [samplePlayer(sampleLesson()), createPresentation()];
    if (!isSpeaker) presentation.setState({ timer });
    const [onLesson, onOtherWindow] = [vi.fn(), vi.fn()];
    const sync = joinSession({
      lesson: played.lesson.id,
      played,
      presentation,
      session,
      isSpeaker,
      onLesson,
      onOtherWindow,
    });
    onTestFinished(() => sync.close());
    return presentation;
  });
  presenter!.setState({ scale: 2 });
  await eventually(() =>
    expect([projector!.getState(), presenter!.getState()]).toMatchObject([
      { timer, scale: 2 },
      { timer, scale: 2 },
    ]),
  );
});

it('a presenter view that opens or reloads in a what-if leaves that on the projector', async () => {
  const projector = openWindow();
  projector.played.go(STOPS.last);
  projector.played.player.act({ kind: 'crash', node: 'S3' });
  // A pop-up begins with a copy of its opener's sessionStorage.
  const [played, presentation] = [samplePlayer(), createPresentation()];
  played.go(STOPS.last);
  const [onLesson, onOtherWindow] = [vi.fn(), vi.fn()];
  const lesson = played.lesson.id;
  const sync = joinSession({
    lesson,
    played,
    presentation,
    session,
    isSpeaker: true,
    onLesson,
    onOtherWindow,
  });
  onTestFinished(() => sync.close());
  presentation.setState({ scale: 2 });
  await eventually(() => expect(projector.presentation.getState().scale).toBe(2));
  expect([projector.played, played].map(({ store }) => store.getState().mode)).toEqual([
    'what-if',
    'what-if',
  ]);
});
