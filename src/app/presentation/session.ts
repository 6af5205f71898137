/** Synchronizes the presentation and the presenter view. */
import * as v from 'valibot';
import { formerLessons } from '../../stored/ids/redirects.ts';
import { readAs, short } from '../../playback/player/validation.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { syncWindows, type WindowSync } from '../../playback/player/window-sync.ts';
import {
  restoreLessonState,
  readLessonState,
  lessonStateKey,
  type SavedLessonState,
  saveLessonState,
} from '../../playback/player/lesson-state.ts';
import { overBroadcast, overWindowHandles, newSession, noteWindow } from '../../playback/player/channels.ts';
import { presentingStore, whilePresenting } from '../shell/presenting.ts';
import { keepState, recallState } from '../shell/session-storage.ts';
import { themeStore } from '../shell/theme.ts';
import {
  type PresentationStore,
  pointerStore,
  type SharedPresentation,
  sharedPresentation,
} from './presentation.ts';
import { carriedOver, readSavedSession } from './saved-session.ts';
import { budgets } from '../../course/lesson/budgets.ts';
import { paceAt } from './pace.ts';
import { type PlayerSequence, presentedId } from './sequence.ts';
import { keepSession, STORAGE_KEY } from './session-id.ts';
import { LECTURE_PREFIX } from '../../course/lesson/ids/id.ts';
import { ballotsOf, ballotsSchema, restoreVotes } from '../../stored/progress/restore-presentation.ts';

/** The state that the windows exchange. */
const sharedSchema = v.object({
  /** The format version. Windows with different versions ignore each other. */
  v: v.literal(3),
  lesson: short(200),
  presented: v.optional(short(200)),
  stage: v.unknown(),
  hall: sharedPresentation,
  ballots: v.optional(ballotsSchema),
  planned: v.optional(v.number()),
  /** The position within a lecture. */
  sequence: v.optional(v.object({ revision: short(20), path: v.pipe(v.array(short(200)), v.readonly()) })),
});
interface Shared extends v.InferOutput<typeof sharedSchema> {
  /** Null if the other window shows a different lesson. */
  readonly stage: SavedLessonState | null;
}

export interface SessionProps {
  readonly lesson: string;
  /** A lesson, or the stages of a lecture. */
  readonly played: LessonPlayer | PlayerSequence;
  readonly presentation: PresentationStore;
  readonly session: string;
  /** Leaves behind the votes and the timer of the last time that this was presented. */
  readonly startsOver?: boolean | undefined;
  /** This window is the presenter view. */
  readonly isSpeaker?: boolean | undefined;
  /** Called on a message from another window. */
  readonly onOtherWindow: () => void;
  /** Called when the other window has gone to another lesson. */
  readonly onLesson: (lesson: string, path?: readonly string[]) => void;
}

/** Joins a session and broadcasts local changes until closed. */
export function joinSession(props: SessionProps): WindowSync {
  const { lesson, played, presentation, session, onOtherWindow, onLesson } = props;
  const sequence = 'follow' in played ? played : undefined;
  const lessonPlayer = (): LessonPlayer => ('follow' in played ? played.lessonPlayer() : played);
  // The other window's state may be that of another lesson player.
  const stopCount = sequence ? Infinity : lessonPlayer().playback.stops.length;
  const plan = budgets(lessonPlayer().lesson);
  let ballots = ballotsOf(lessonPlayer().lesson);
  const presented = presentedId(lessonPlayer());
  const me = newSession().slice(0, 8);

  function check(data: unknown): Shared | undefined {
    const shared = readAs(sharedSchema, data);
    const there = shared?.lesson === lesson ? readLessonState(shared.stage, stopCount) : null;
    return shared && there !== undefined ? { ...shared, stage: there } : undefined;
  }

  keepSession(session);
  const key = `${STORAGE_KEY}.${session}`;
  const last = recallState(key, check);
  // Restore what the URL does not hold. Votes belong to one lesson, but the timer carries over.
  const saved = recallState(key, readSavedSession)?.state;
  // The theme may have been changed in the builder since the lecture was last shown.
  if (saved?.lesson.startsWith(LECTURE_PREFIX)) saved.hall.theme = themeStore.getState().theme;
  if (saved) {
    const continues = (saved.lesson === lesson || saved.presented === presented) && !props.startsOver;
    // A blackout that was left on must not hide the next lesson that this tab loads.
    if (!continues) saved.hall.blackout = presentingStore.getState().blackout;
    const isUnchanged = continues && JSON.stringify(saved.ballots) === JSON.stringify(ballots);
    applyShared(
      isUnchanged ? saved.hall : continues ? { ...saved.hall, votes: {} } : carriedOver(saved, lesson),
    );
    // Votes follow a question that has moved to this lesson.
    if (continues ? !isUnchanged : !props.startsOver && formerLessons(lesson).includes(saved.lesson))
      void restoreVotes(saved, lessonPlayer().lesson).then(
        (votes) => presentation.setState({ votes }),
        () => undefined,
      );
  }

  // The presenter view's address names only the stop. Its start would count as a change, and undo the moves on the projector.
  const { stage: left, sequence: item } = last?.state ?? {};
  const isSameStop =
    left?.cue === lessonPlayer().store.getState().stopIndex && item?.path.join() === sequence?.path().join();
  if (props.isSpeaker && left && isSameStop) restoreLessonState(lessonPlayer(), left);

  /** Applies shared state. A locally measured screen size takes precedence. */
  function applyShared({ blackout, theme, ...state }: SharedPresentation): void {
    presentingStore.setState({ blackout });
    themeStore.setState({ theme });
    presentation.setState(state);
  }

  const sync = syncWindows<Shared>({
    session,
    me,
    transports: [overBroadcast, overWindowHandles],
    read: () => ({
      v: 3,
      ballots,
      lesson,
      presented,
      stage: saveLessonState(lessonPlayer()),
      planned: paceAt(plan, sequence?.plannedStep() ?? lessonPlayer().currentStop().step, 0).to,
      ...(sequence && { sequence: { revision: sequence.revision, path: sequence.path() } }),
      hall: {
        ...presentation.getState(),
        blackout: presentingStore.getState().blackout,
        theme: themeStore.getState().theme,
      },
    }),
    put: (state) => {
      applyShared(state.hall);
      const restore = (there: LessonPlayer): void => {
        if (state.stage && state.stage.cue < there.playback.stops.length)
          restoreLessonState(there, state.stage);
      };
      if (!state.stage) onLesson(state.lesson, state.sequence?.path);
      else if (state.sequence) sequence?.follow(state.sequence.revision, state.sequence.path, restore);
      else restore(lessonPlayer());
    },
    check,
    settings: {
      of: ({ hall }) => hall,
      into: (state, hall) => ({ ...state, hall: hall as SharedPresentation }),
    },
    changeKey: ({ stage: standing, hall: _, ...rest }) =>
      JSON.stringify(rest) + (standing ? lessonStateKey(standing) : ''),
    onPointer: (at) => pointerStore.setState({ at }),
    onOtherWindow,
    isSecond: props.isSpeaker,
    last,
    keep: (synced) => keepState(key, synced),
  });
  const watch = (): readonly (() => void)[] =>
    [
      lessonPlayer().store,
      lessonPlayer().player.store,
      lessonPlayer().beside?.store,
      presentation,
      presentingStore,
      themeStore,
    ].flatMap((store) => store?.subscribe(() => sync.changed()) ?? []);
  let stops = watch();
  const stopFollowing = sequence?.subscribe(() => {
    for (const stop of stops) stop();
    const before = ballots;
    ballots = ballotsOf(lessonPlayer().lesson);
    // The next detour reuses the keys of this one.
    const votes = Object.entries(presentation.getState().votes).filter(
      ([question]) => before[question]?.[0] === ballots[question]?.[0],
    );
    presentation.setState({ votes: Object.fromEntries(votes) });
    stops = watch();
    sync.changed();
  });
  sync.hello();
  sync.changed();
  // The heartbeat lets the windows find each other after a reload.
  const heartbeat = setInterval(() => sync.hello(), 1000);
  return {
    ...sync,
    close() {
      clearInterval(heartbeat);
      stopFollowing?.();
      for (const stop of stops) stop();
      sync.close();
    },
  };
}

const NAME = 'parley-speaker';

/** Opens or focuses the presenter view; false if the pop-up was blocked. */
export function openSpeaker(session: string, hash: string): boolean {
  const address = `${window.location.href.split('#', 1)[0]}${hash}`;
  const child = whilePresenting(() =>
    window.open(address, `${NAME}-${session}`, 'popup,width=1280,height=800'),
  );
  if (!child) return false;
  noteWindow(child);
  child.focus();
  return true;
}
