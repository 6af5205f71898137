/** One student's visit: resumes the lecture, records first attempts, and saves them. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { hasSameVerdict, pickedIn } from '../../../../stored/progress/saved-answers.ts';
import { CURRENT_RELEASE } from '../../../../course/lesson/course/version.ts';
import { isCorrectAnswer, type Prediction } from '../../../../course/lesson/lesson.ts';
import { gradedQuestionsOf, optionIds } from '../../../../course/lesson/questions.ts';
import { pickKey } from '../../../../playback/player/lesson-player.ts';
import { inSourceLesson } from '../../lectures/content/item-player.ts';
import type { LoadedItem } from '../../lectures/content/load-items.ts';
import { createLecturePlayer, type LecturePlayer } from '../../lectures/play/lecture-player.ts';
import type { Assignment } from './assignment.ts';
import { stepKeys } from '../../../../stored/grades/recorded-steps.ts';
import {
  type Exercise,
  itemKey,
  mergedWork,
  type StudentWork,
  type WorkEntry,
} from '../../../../stored/grades/scoring.ts';
import { createSaver } from './saver.ts';
import type { WorkStorage } from './storage.ts';

export interface AssignmentSession {
  readonly player: LecturePlayer;
  readonly exercises: readonly Exercise[];
  readonly storage: WorkStorage;
  readonly store: StoreApi<{
    readonly work: StudentWork;
    readonly hasFailed: boolean;
    readonly isClosed: boolean;
  }>;
  readonly entryOf: (name: string) => WorkEntry | undefined;
  readonly record: (name: string, entry: WorkEntry) => void;
  /** Whether Next would reveal a question that has no answer. */
  readonly needsAnswer: () => boolean;
  /** Returns false while the work may not be stored. */
  readonly save: () => boolean;
  /** Sends all the work once more, and closes the session if that succeeds. */
  readonly exit: () => Promise<boolean>;
  readonly close: () => void;
}

interface ShownQuestion {
  readonly name: string;
  readonly prediction: Prediction;
  /** The stop at which it is asked. */
  readonly stop: number;
  /** Its key in the player's `picks`. */
  readonly slot: string;
}

function questionsShown(player: LecturePlayer): readonly ShownQuestion[] {
  const { lessonPlayer, current } = player.store.getState();
  return gradedQuestionsOf(inSourceLesson(lessonPlayer, current).lesson).map((question) => ({
    ...question,
    stop: lessonPlayer.playback.stops.findIndex(({ asks }) => asks === question.block),
    slot: pickKey(question, question.block),
  }));
}

const hashOf = ({ item }: LoadedItem): string => itemKey(item.id);

export function startSession(assignment: Assignment, storage: WorkStorage): AssignmentSession {
  const { exercises, renamed, items, closing, lecture } = assignment;
  const player = createLecturePlayer(assignment, () => undefined);
  // A step that the lecturer has removed stays on record, in case it returns.
  const steps = [...new Set([...(storage.read().steps ?? []), ...stepKeys(lecture)])];
  function savedWork(): StudentWork {
    const work = mergedWork(storage.read(), { steps, release: CURRENT_RELEASE });
    const better = [...renamed].filter(
      ([key, { score = -1 }]) => score > (work.entries.get(key)?.score ?? -1),
    );
    return { ...work, entries: new Map([...work.entries, ...better]) };
  }
  const store = createStore(() => ({ work: savedWork(), hasFailed: false, isClosed: false }));
  const keys = new Map(exercises.map(({ name, key }) => [name, key]));
  const entryOf = (name: string): WorkEntry | undefined => store.getState().work.entries.get(keys.get(name)!);
  const isOpen = ({ name }: Pick<Exercise, 'name'>): boolean => entryOf(name)?.score === undefined;
  const saver = createSaver(
    storage,
    () => update({}),
    (hasFailed) => store.setState({ hasFailed }),
  );
  const { save } = saver;
  let unsubscribe: (() => void) | undefined;

  function update(change: Partial<StudentWork>): void {
    // Another tab may have written in the meantime.
    const work = mergedWork(savedWork(), change);
    store.setState({ work });
    storage.write(
      work,
      exercises,
      exercises.length > 0 ? !exercises.some(isOpen) : work.item === hashOf(closing),
    );
    saver.saveSoon();
  }

  function record(name: string, entry: WorkEntry): void {
    update({ entries: new Map([[keys.get(name)!, entry]]) });
    if (entry.score !== undefined) save();
  }

  function enterItem(): void {
    unsubscribe?.();
    const { lessonPlayer, current } = player.store.getState();
    const questions = questionsShown(player);
    for (const { name, prediction, slot, stop } of questions) {
      const entry = entryOf(name);
      const answer = entry && { options: entry.answers, right: entry.score === 1 };
      // Back leads to an item's last stop, which would reveal a question that was skipped.
      if (!answer && lessonPlayer.currentStop().stopNumber > stop) lessonPlayer.go(stop);
      lessonPlayer.passedQuestions[answer ? 'add' : 'delete'](slot);
      if (answer && hasSameVerdict(prediction, answer))
        lessonPlayer.store.setState(({ picks }) => ({
          picks: { ...picks, [slot]: pickedIn(prediction, answer) },
        }));
    }
    const onStop = (): void => {
      const { stopIndex, picks } = lessonPlayer.store.getState();
      update({ item: hashOf(current), stop: stopIndex });
      for (const { name, prediction, slot } of questions.filter(
        (one) => one.stop < stopIndex && isOpen(one),
      )) {
        const picked = picks[slot] ?? [];
        record(name, {
          answers: optionIds(prediction, picked),
          score: Number(isCorrectAnswer(prediction, picked)),
        });
      }
    };
    onStop();
    unsubscribe = lessonPlayer.store.subscribe(
      (now, before) => now.stopIndex !== before.stopIndex && onStop(),
    );
  }

  function needsAnswer(): boolean {
    const lessonPlayer = player.lessonPlayer();
    const { stopIndex, picks, mode } = lessonPlayer.store.getState();
    if (mode !== 'resting') return false;
    return questionsShown(player).some(
      (one) => one.stop === stopIndex && isOpen(one) && !picks[one.slot]?.length,
    );
  }

  const listeners = new AbortController();
  function close(isClosing = false): void {
    listeners.abort();
    unsubscribe?.();
    saver.stop();
    player.lessonPlayer().close();
    storage.close?.(isClosing);
    store.setState({ isClosed: true });
  }

  async function exit(): Promise<boolean> {
    const isSaved = await saver.saveAll();
    if (isSaved && !store.getState().isClosed) close();
    return isSaved;
  }

  const { item, stop } = store.getState().work;
  const index = [...items, closing].findIndex((one) => hashOf(one) === item);
  if (index >= 0) {
    player.go(index);
    player.lessonPlayer().go(stop);
  }
  enterItem();
  player.subscribe(enterItem);
  const { signal } = listeners;
  // A phone may discard a hidden page without a further event.
  document.addEventListener('visibilitychange', save, { signal });
  window.addEventListener('offline', save, { signal });
  window.addEventListener('online', () => void saver.saveAll(), { signal });
  window.addEventListener('storage', () => store.setState({ work: savedWork() }), { signal });
  window.addEventListener('beforeunload', (event) => save() || event.preventDefault(), { signal });
  window.addEventListener(
    'pagehide',
    () => {
      save();
      close(true);
    },
    { signal },
  );
  return { player, exercises, storage, store, entryOf, record, needsAnswer, save, exit, close };
}
