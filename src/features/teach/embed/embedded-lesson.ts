/** Adapts a lesson to the embed API: navigation, answers and saved state. */
import { createStore } from 'zustand/vanilla';
import { currentStop } from '../../../stored/ids/redirects.ts';
import { CURRENT_RELEASE } from '../../../course/lesson/course/version.ts';
import { editionIn, plainId } from '../../../course/lesson/ids/id.ts';
import { MOST_AT_ONCE } from '../../../simulator/drivers/replay.ts';
import { isCorrectAnswer, type Lesson } from '../../../course/lesson/lesson.ts';
import {
  gradedQuestionsOf,
  fileIndexes,
  identityOf,
  optionIds,
  questionsOf,
} from '../../../course/lesson/questions.ts';
import { type LessonPlayer, pickKey } from '../../../playback/player/lesson-player.ts';
import {
  restoreLessonState,
  lessonStateKey,
  saveLessonState,
} from '../../../playback/player/lesson-state.ts';
import { isOffScript, isUnderWay } from '../../../playback/player/position.ts';
import { shownQuestion } from '../../../playback/player/question-guard.ts';
import { addressOf } from '../../../stored/links/open-lesson.ts';
import type { AnsweredQuestion, EmbeddedProgress, EmbeddedView } from './embedded-view.ts';
import { type Grade, mergedGrades, scoreOf } from '../../../stored/grades/grade.ts';
import { type LessonRecord, readRecord, versionOf, withGrade } from '../../../stored/grades/lesson-record.ts';
import { hasMoves } from '../../../app/workbench/task-input.ts';

/** The indexes of a step and its stop. An id from another edition leads to the one that has the same place in today's course. */
function stopCalled(
  { id: lesson, steps }: Lesson,
  step: string,
  stop?: string,
): readonly [step: number, stop?: number] | undefined {
  const placeOf = (id: string, name?: string): string => currentStop(plainId(lesson), id, name).join();
  const all = steps.flatMap(({ id, stops = [] }, i) => [
    { id, name: undefined, at: [i] as const },
    ...stops.map((name, n) => ({ id, name, at: [i, n] as const })),
  ]);
  return (
    all.find(({ id, name }) => id === step && name === stop) ??
    all.find(({ id, name }) => placeOf(id, name) === placeOf(step, stop))
  )?.at;
}

/** The lesson as its host sees it. If `lessonPlayer` plays only some steps of `whole`, `part` names them. */
export function embeddedLesson(
  lessonPlayer: LessonPlayer,
  part = '',
  whole: Lesson = lessonPlayer.lesson,
  isGraded = false,
): EmbeddedView {
  const { lesson, player, playback } = lessonPlayer;
  const { stops } = playback;
  const place = `lesson/${identityOf(lesson)}${part}`;
  const questions = questionsOf(lesson);
  const version = versionOf(lesson);
  const graded = gradedQuestionsOf(lesson);
  const grade = createStore<Grade>(() => ({ answers: {}, earned: 0 }));
  let isRestoring = false;
  /** The questions that have been on screen and open. An answer that a link or a restored position shows first is no attempt. */
  const asked = new Set<string>();

  function progress(): EmbeddedProgress {
    const { stopIndex, mode } = lessonPlayer.store.getState();
    const moving = isUnderWay({ mode });
    const here = stops[stopIndex]!;
    const step = lesson.steps[here.step]!;
    return {
      step: step.id,
      beat: here.stopNumber,
      stop: step.stops?.[here.stopNumber],
      title: step.title,
      number: here.step + 1,
      count: lesson.steps.length,
      first: stopIndex === 0 && !hasMoves(player),
      last: stopIndex === stops.length - 1 && !moving,
      playing: player.store.getState().playing,
    };
  }

  function noteAsked(): void {
    const key = shownQuestion(lessonPlayer);
    if (key) asked.add(key);
  }

  /** A student who returns has seen the questions that they answered, and one whose answer was about to follow. */
  function noteRestored({ answers }: Grade): void {
    const { stopIndex } = lessonPlayer.store.getState();
    for (const { name, step, block } of graded) {
      const key = pickKey({ step }, block);
      const isAnswerAhead = stops
        .slice(stopIndex + 1)
        .some((stop) => stop.step === step && stop.answers.includes(block));
      if (isAnswerAhead && lessonPlayer.passedQuestions.has(key)) asked.add(key);
      if (answers[name]?.right !== undefined) lessonPlayer.passedQuestions.add(key);
    }
    noteAsked();
  }

  /** Records the verdict when an answer is revealed for the first time. */
  function noteAnswers(onAnswer: (answered: AnsweredQuestion) => void): void {
    if (isRestoring) return;
    noteAsked();
    const { picks } = lessonPlayer.store.getState();
    const here = lessonPlayer.currentStop();
    const step = lesson.steps[here.step]!.id;
    for (const { name, block, prediction } of graded.filter((question) => question.step === here.step)) {
      const { answers } = grade.getState();
      const key = pickKey(here, block);
      if (!here.answers.includes(block) || !asked.has(key) || answers[name]?.right !== undefined) continue;
      const picked = picks[key] ?? [];
      const answer = {
        options: optionIds(prediction, picked),
        right: isCorrectAnswer(prediction, picked),
        step,
      };
      grade.setState({ answers: { ...answers, [name]: answer } });
      onAnswer({ ...answer, question: prediction.id!, picked: fileIndexes(prediction, picked) });
    }
  }

  function state(): LessonRecord {
    const position = saveLessonState(lessonPlayer);
    const answers = { ...grade.getState().answers };
    for (const { name, step, block, prediction } of questions) {
      const picked = position.picks[pickKey({ step }, block)];
      if (picked)
        answers[name] = {
          ...answers[name],
          options: optionIds(prediction, picked),
          step: lesson.steps[step]!.id,
        };
    }
    const record: LessonRecord = {
      v: 1,
      place,
      stage: position,
      firsts: {},
      at: addressOf(lessonPlayer),
      version,
      release: editionIn(lesson.id) ?? CURRENT_RELEASE,
    };
    return withGrade(lesson, record, { answers, earned: scoreOf(lesson, grade.getState()) });
  }

  /** The presentation's Next and Back end a what-if before they leave the frame. */
  const isGuided = (): boolean =>
    lessonPlayer.store.getState().audience === 'class' && isOffScript(lessonPlayer.player.store.getState());
  /** In a reader's what-if, a host's `next` and `prev` step by one message. Returns false where the what-if has none left. */
  function stepWhatIf(direction: 1 | -1): boolean {
    const before = player.position();
    if (!isOffScript(before) || isGuided()) return false;
    player.stepMessage(direction);
    const { tracks } = player.position();
    return direction === 1
      ? tracks.some(({ index }, side) => index !== before.tracks[side]!.index)
      : tracks.some(({ index, fork = index }) => index > fork);
  }

  return {
    place,
    title: lesson.title,
    steps: lesson.steps.map(({ id, title }) => ({ id, title })),
    progress,
    next: () => {
      if (progress().last && !isGuided()) return false;
      if (!stepWhatIf(1)) lessonPlayer.next();
      return true;
    },
    back: () => {
      if (progress().first && !isGuided()) return false;
      if (!stepWhatIf(-1)) lessonPlayer.back();
      return true;
    },
    goTo: (id, number, _at, stop) => {
      const [step, stopNumber] = stopCalled(lesson, id ?? '', stop) ?? [];
      const stopIndex = stops.findIndex(
        (candidate) => candidate.step === step && candidate.stopNumber === (stopNumber ?? number),
      );
      if (stopIndex < 0) return false;
      if (isGraded) lessonPlayer.jump(stopIndex);
      else lessonPlayer.go(stopIndex);
      return true;
    },
    play: () => {
      if (player.store.getState().playing) return;
      lessonPlayer.stop();
      lessonPlayer.toggle();
    },
    pause: () => lessonPlayer.stop(),
    state,
    read: (data) => {
      const record = readRecord(data);
      if (record?.place !== place || record.version !== version || !record.grade) return undefined;
      // Limit how much simulation an untrusted state can demand.
      const most =
        playback.branch.moments.length -
        1 +
        (record.stage.whatIf || record.stage.run !== undefined ? MOST_AT_ONCE : 0);
      return record.stage.cue < stops.length && record.stage.index <= most
        ? withGrade(lesson, record, record.grade)
        : undefined;
    },
    migrate: async (data) => {
      const record = readRecord(data);
      // `read` rejects a record of this very version only if it is damaged.
      if (!record || (record.version === version && record.place === place)) return undefined;
      return (await import('../../../stored/grades/restore-grade.ts')).restoreGrade(
        record,
        lessonPlayer,
        whole,
        place,
      );
    },
    merge: (saved) => {
      const now = state();
      return withGrade(lesson, now, mergedGrades((saved as LessonRecord).grade!, now.grade!));
    },
    put: (next) => {
      const record = next as LessonRecord;
      isRestoring = true;
      grade.setState(record.grade!);
      restoreLessonState(lessonPlayer, record.stage);
      noteRestored(record.grade!);
      isRestoring = false;
    },
    changeKey: (of) => {
      const record = of as LessonRecord;
      return lessonStateKey(record.stage) + JSON.stringify([record.firsts, record.grade?.earned]);
    },
    score: () =>
      graded.length + grade.getState().earned === 0 ? undefined : scoreOf(lesson, grade.getState()),
    listen: (onChange, onAnswer) => {
      noteAsked();
      const onUpdate = (): void => {
        noteAnswers(onAnswer);
        onChange();
      };
      const stops = [
        lessonPlayer.store.subscribe(onUpdate),
        player.store.subscribe(onUpdate),
        lessonPlayer.beside?.store.subscribe(onChange),
        grade.subscribe(onChange),
      ];
      return () => {
        for (const stop of stops) stop?.();
      };
    },
  };
}
