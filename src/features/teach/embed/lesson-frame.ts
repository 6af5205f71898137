/** The lesson in a frame. It gives way to another edition if the host sends a student's work on that one, or asks for one of its stops. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { createLessonPlayer, type LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { type LoadedLesson, withRuns } from '../../../app/course/loaded-lesson.ts';
import { type LessonRoute, openLesson, unknownStepWarning } from '../../../stored/links/open-lesson.ts';
import { type EmbedParams, namesEdition } from './address.ts';
import { embeddedLesson } from './embedded-lesson.ts';
import type { EmbeddedState, EmbeddedView } from './embedded-view.ts';
import { mergedGrades } from '../../../stored/grades/grade.ts';
import { type LessonRecord, readRecord, withGrade } from '../../../stored/grades/lesson-record.ts';
import type { FramedSteps } from '../../../stored/grades/other-edition.ts';
import { stepRange } from '../../../stored/links/step-range.ts';

interface FrameContent {
  readonly lessonPlayer: LessonPlayer;
  readonly view: EmbeddedView;
  readonly warning?: string | undefined;
}

export interface LessonFrame {
  readonly shown: StoreApi<FrameContent>;
  /** Stands for whichever edition is shown. */
  readonly embedded: EmbeddedView;
}

/** Elsewhere, an address or a `goto` shows the stop that the page's author chose, even if that is an outcome. */
const isGraded = ({ host }: EmbedParams): boolean => host === 'splice';

/** Any host may keep the score, except that a slide has a presenter in place of a student. */
const isScored = (params: EmbedParams): boolean => isGraded(params) || params.look === 'page';

/** Opens the requested range of steps, with a warning if it does not exist. */
function opened(
  { lesson, protocol, beside }: LoadedLesson,
  route: LessonRoute,
  params: EmbedParams,
): FrameContent {
  const { from, to } = params;
  const part = to === undefined ? undefined : stepRange(lesson, from, to);
  const { lessonPlayer, warning } = openLesson(lesson, protocol, beside, route, part, isGraded(params));
  lessonPlayer.store.setState({ isScored: isScored(params) });
  // A frame plays nothing by itself, but it offers the move with which a lesson opens.
  if (route.step === undefined && lessonPlayer.currentStop().invitations) {
    lessonPlayer.replayStop();
    lessonPlayer.player.finish();
  }
  const noPart = to === undefined || part ? undefined : unknownStepWarning(to.slice(0, 40));
  return {
    lessonPlayer,
    warning: warning ?? noPart,
    view: embeddedLesson(lessonPlayer, part ? `/${from}..${to}` : '', lesson, isGraded(params)),
  };
}

async function contentOf({ lesson, range, part }: FramedSteps, params: EmbedParams): Promise<FrameContent> {
  const { protocol, beside } = (await withRuns(lesson))!;
  const lessonPlayer = createLessonPlayer(lesson, protocol, beside, range);
  lessonPlayer.store.setState({ isScored: isScored(params) });
  return { lessonPlayer, view: embeddedLesson(lessonPlayer, part, lesson, isGraded(params)) };
}

export function lessonFrame(loaded: LoadedLesson, route: LessonRoute, params: EmbedParams): LessonFrame {
  const first = opened(loaded, route, params);
  const shown = createStore(() => first);
  const view = (): EmbeddedView => shown.getState().view;
  const state = (): LessonRecord => view().state() as LessonRecord;
  /** A student who has answered keeps the same questions. */
  const hasAnswers = (): boolean => Object.keys(state().firsts).length > 0;
  /** What each migrated state belongs to. It is shown only when the state is put. */
  const contents = new WeakMap<EmbeddedState, FrameContent>();

  const embedded: EmbeddedView = {
    get place() {
      return view().place;
    },
    get title() {
      return view().title;
    },
    get steps() {
      return view().steps;
    },
    progress: () => view().progress(),
    next: () => view().next(),
    back: () => view().back(),
    goTo: (...place) => view().goTo(...place),
    play: () => view().play(),
    pause: () => view().pause(),
    state,
    read(data) {
      const record = view().read(data);
      // Two editions may differ only in their text.
      return record?.release === state().release ? record : undefined;
    },
    changeKey: (of) => view().changeKey(of),
    score: () => view().score(),
    async loadStop(step, stop) {
      // In the edition that the owner chose, the range and the stops of a step are as the owner meant them.
      const isMistake =
        namesEdition(params) && (params.to !== undefined || view().steps.some(({ id }) => id === step));
      if (isMistake || hasAnswers()) return;
      const steps = await (
        await import('../../../stored/grades/other-edition.ts')
      ).stepsWithStop(loaded.lesson, params, step, stop);
      const content = steps && (await contentOf(steps, params));
      if (content && !hasAnswers()) shown.setState(content, true);
    },
    async migrate(data) {
      const record = readRecord(data);
      const steps =
        record &&
        (await (
          await import('../../../stored/grades/other-edition.ts')
        ).stepsOfRecord(record, loaded.lesson));
      const content = steps ? await contentOf(steps, params) : first;
      const migrated = content.view.read(data) ?? (await content.view.migrate(data));
      if (migrated) contents.set(migrated, content);
      return migrated;
    },
    merge(saved) {
      const content = contents.get(saved);
      if (!content || content.view === view()) return view().merge(saved);
      const record = saved as LessonRecord;
      const merged = withGrade(
        content.lessonPlayer.lesson,
        record,
        mergedGrades(record.grade!, state().grade!),
      );
      contents.set(merged, content);
      return merged;
    },
    put(next) {
      const content = contents.get(next) ?? shown.getState();
      content.view.put(next);
      shown.setState(content, true);
    },
    listen(onChange, onAnswer) {
      let stop = view().listen(onChange, onAnswer);
      const unsubscribe = shown.subscribe(() => {
        stop();
        stop = view().listen(onChange, onAnswer);
        onChange();
      });
      return () => {
        stop();
        unsubscribe();
      };
    },
  };
  return { shown, embedded };
}
