/** Adds presentation mode to a lesson: screen, shortcuts and sync with the presenter view. */
import { type ReactElement, use, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { isOffScript, isUnderWay } from '../../playback/player/position.ts';
import { Toast, Toasts } from '../../views/ui/Notice.tsx';
import type { Selection } from '../../views/shared/input/selection.ts';
import { useStableCallback } from '../../views/shared/drawing/memo.ts';
import { presentingStore, watchFullscreen, present } from '../shell/presenting.ts';
import { readRoute, writeRoute } from '../../playback/links/route.ts';
import { addToRecord } from './lecture-record.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { PresentationToolbar } from './PresentationToolbar.tsx';
import { PresentationScreen } from './PresentationScreen.tsx';
import { PhoneVotingContext } from './phone-voting.ts';
import { Palette } from './Palette.tsx';
import { openSpeaker } from './session.ts';
import { currentSession, ownSession } from './session-id.ts';
import { turnEnd } from './presentation-keys.ts';
import { goToPrompt, startedIfNew } from './presentation.ts';
import { usePresentation } from './usePresentation.ts';
import { presenterAddress, SequenceContext, sequenceOf } from './sequence.ts';
import { setAudience } from '../stop/audience.ts';
import { isEnding } from '../../course/lesson/stops.ts';

export interface PresentationLayerProps {
  readonly lessonPlayer: LessonPlayer;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
  readonly onNext: () => void;
  /** Whether a lecture was opened at its start, and not reloaded. */
  readonly startsOver?: boolean;
  /** A dialog covers the lesson. The presenter view can close it. */
  readonly covered: boolean;
  readonly onUncover: () => void;
  /** Called once the shortcuts are active. */
  readonly onReady?: () => void;
}

/** Overlays the lesson page, and renders nothing until needed. */
export function PresentationLayer(props: PresentationLayerProps): ReactElement {
  const { lessonPlayer, selection, onSelect, covered, startsOver } = props;
  const { presenting } = useStore(presentingStore);
  const [session, setSession] = useState(currentSession);
  const sequence = sequenceOf(lessonPlayer);
  const parts = use(SequenceContext);
  const phoneVoting = use(PhoneVotingContext);
  const [warning, setWarning] = useState('');
  const isIdle = useIdle(presenting);
  useWakeLock(presenting);
  const { presentation, onPoint, typed, isFinding, setFinding } = usePresentation({
    lessonPlayer,
    session,
    startsOver,
    isSpeaker: false,
    onSpeaker,
    mouse: useMouse(),
    onOtherWindow: () => undefined,
    // The presenter view follows this window to another lesson, never the reverse.
    onLesson: () => undefined,
  });
  const showsText = useStore(presentation, (state) => state.showsText);
  // The session also carries the clock, the votes and the choice of the full text across a reload.
  if ((sequence || phoneVoting?.hasServer || showsText) && presenting && session === undefined)
    setSession(ownSession());

  // Record each stop for the lecture record.
  const { stopIndex } = useStore(lessonPlayer.store);
  const state = usePlayer(lessonPlayer.player, Infinity);
  const { current, index, version, playing } = state;
  const isPassing =
    !isOffScript(state) &&
    (isUnderWay(state) || index !== (lessonPlayer.figureRun() ?? lessonPlayer.currentStop()).to);
  useEffect(() => {
    if (isPassing || sequenceOf(lessonPlayer)) return;
    const note = setTimeout(() => {
      // The page has written its address by now.
      const step = lessonPlayer.lesson.steps[lessonPlayer.currentStop().step]!;
      addToRecord(lessonPlayer.lesson.id, window.location.hash, step.title);
    });
    return () => {
      clearTimeout(note);
    };
  }, [lessonPlayer, stopIndex, current, index, version, playing, isPassing]);

  // Leaving fullscreen ends a what-if or else the presentation, but changing lessons does not.
  const played = sequence ?? lessonPlayer;
  useEffect(
    () =>
      watchFullscreen(() => {
        const shown = 'lessonPlayer' in played ? played.lessonPlayer() : played;
        const endsWhatIf = shown.canEndWhatIf();
        if (endsWhatIf) shown.endWhatIf();
        return endsWhatIf;
      }),
    [played],
  );
  useEffect(
    () => () => {
      const route = readRoute(window.location.hash);
      const isLecture = route.page === 'lectures' && route.path[1] === 'present';
      if (route.page !== 'lesson' && !isLecture) present(false);
    },
    [],
  );
  useEffect(() => {
    setAudience(lessonPlayer, presenting ? 'class' : 'reader');
  }, [lessonPlayer, presenting]);

  useEffect(() => {
    if (startsOver) phoneVoting?.restartPolls();
  }, [startsOver, phoneVoting]);
  // Whoever starts presenting at the first stop has a new audience. A reload is told apart by its restored state,
  // so this effect must precede the next one.
  const onStart = useStableCallback(() => {
    const isAtStart =
      lessonPlayer.currentStop().step === 0 &&
      lessonPlayer.currentStop().stopNumber === 0 &&
      !lessonPlayer.openQuestion();
    if (!isAtStart || presentation.getState().shows !== 'page') return;
    presentation.setState({ votes: {} });
    phoneVoting?.restartPolls();
  });
  useEffect(() => {
    if (presenting) onStart();
  }, [presenting, onStart]);

  // Report what the audience sees, so that the presenter can correct it. After a reload it is restored
  // automatically.
  const shows = covered ? 'dialog' : presenting ? 'lesson' : 'page';
  const onUncover = useStableCallback(props.onUncover);
  // A lecture's address says whether it is being presented.
  const isNew = useRef(!sequence);
  useEffect(() => {
    const listener = (): void => {
      const reported = presentation.getState().shows;
      if (reported === shows) return;
      if (reported === 'lesson') {
        onUncover();
        present(true);
      }
      // This window is the authority. Defer the update until the incoming state has been applied.
      else queueMicrotask(() => presentation.setState({ shows }));
    };
    if (isNew.current) listener();
    else presentation.setState({ shows });
    isNew.current = false;
    return presentation.subscribe(listener);
  }, [presentation, shows, onUncover]);
  // A class that leaves the closing slide for an optional step gets that slide again only after it.
  useEffect(
    () =>
      lessonPlayer.store.subscribe((now, before) => {
        if (
          now.stopIndex !== before.stopIndex &&
          presentation.getState().ended &&
          isEnding(lessonPlayer.lesson, lessonPlayer.playback.stops, before.stopIndex)
        )
          presentation.setState({ ended: false });
      }),
    [lessonPlayer, presentation],
  );
  const { onReady } = props;
  useEffect(() => onReady?.(), [onReady]);
  const { goTo } = useStore(presentation);
  useEffect(() => {
    if (goTo === null) return;
    presentation.setState({ goTo: null });
    window.location.hash = writeRoute({ page: 'lesson', lesson: goTo });
  }, [goTo, presentation]);
  const onNext = (): void => {
    if (!turnEnd(lessonPlayer, presentation, 1)) props.onNext();
  };

  function onSpeaker(): void {
    const own = ownSession();
    setSession(own);
    const here = lessonPlayer.currentStop();
    const address = sequence
      ? presenterAddress(own, lessonPlayer.lesson.id, sequence.path())
      : writeRoute({
          page: 'speaker',
          session: own,
          lesson: lessonPlayer.lesson.id,
          step: lessonPlayer.lesson.steps[here.step]!.id,
          stopNumber: here.stopNumber,
        });
    const isOpen = openSpeaker(own, address);
    if (isOpen) presentation.setState(({ timer }) => ({ timer: startedIfNew(timer, Date.now()) }));
    setWarning(
      isOpen
        ? ''
        : 'The browser did not allow a new window. Allow pop-ups for this page, then press S again.',
    );
  }

  return (
    <>
      {presenting && (
        <div className={`presentation${isIdle ? ' presentation-idle' : ''}`}>
          <PresentationScreen
            key={parts?.key}
            lessonPlayer={lessonPlayer}
            presentation={presentation}
            selection={selection}
            onSelect={onSelect}
            onNext={onNext}
            onPoint={onPoint}
            isOriginal
            drawnAt={1}
          />
          <PresentationToolbar />
        </div>
      )}
      {isFinding && <Palette onClose={() => setFinding(false)} />}
      <Toasts>
        {typed !== '' && <Toast tone="ok">{goToPrompt(typed, sequence !== undefined)}</Toast>}
        {warning !== '' && (
          <Toast tone="bad" onDismiss={() => setWarning('')}>
            {warning}
          </Toast>
        )}
      </Toasts>
    </>
  );
}

/** The mouse position as fractions of the window, initially the center. */
function useMouse(): () => readonly [number, number] {
  const at = useRef<readonly [number, number]>([0.5, 0.5]);
  useEffect(() => {
    const listener = ({ clientX, clientY }: PointerEvent): void => {
      at.current = [clientX / innerWidth, clientY / innerHeight];
    };
    window.addEventListener('pointermove', listener);
    return () => {
      window.removeEventListener('pointermove', listener);
    };
  }, []);
  return () => at.current;
}

/** Idle time before the cursor is hidden, in ms. */
const IDLE_MS = 3000;

/** Whether the cursor has been idle long enough to hide. */
function useIdle(watching: boolean): boolean {
  const [isIdle, setIdle] = useState(false);
  useEffect(() => {
    if (!watching) return;
    let timer = 0;
    const wake = (): void => {
      setIdle(false);
      clearTimeout(timer);
      timer = window.setTimeout(() => setIdle(true), IDLE_MS);
    };
    wake();
    window.addEventListener('pointermove', wake);
    return () => {
      clearTimeout(timer);
      window.removeEventListener('pointermove', wake);
    };
  }, [watching]);
  return watching && isIdle;
}

/** Keeps the display awake where the Wake Lock API is available. */
function useWakeLock(wanted: boolean): void {
  useEffect(() => {
    if (!wanted || !('wakeLock' in navigator)) return;
    let lock: WakeLockSentinel | undefined;
    let isOver = false;
    const ask = (): void => {
      if (document.visibilityState !== 'visible') return;
      navigator.wakeLock.request('screen').then(
        (held) => {
          if (isOver) void held.release();
          else lock = held;
        },
        () => undefined,
      );
    };
    ask();
    // The browser releases the lock when the page is hidden.
    document.addEventListener('visibilitychange', ask);
    return () => {
      isOver = true;
      document.removeEventListener('visibilitychange', ask);
      void lock?.release();
    };
  }, [wanted]);
}
