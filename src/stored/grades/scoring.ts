/** What an assignment scores, and a student's work on it. */
import { copiedNames } from './copied-questions.ts';
import { plural } from '../../engine/words.ts';
import { digest } from '../../course/lesson/ids/digest.ts';
import { compareReleases } from '../../course/lesson/course/version.ts';

export const PRACTICE_ONLY =
  'Scores are computed in the student’s browser, where the answers can be looked up and the result can be changed. They suit practice, not exams.';

/** This many scores always fit into SCORM's suspend data. */
export const MAX_EXERCISES = 600;

export const KEY_LENGTH = 5;
export const STEP_KEY_LENGTH = 4;

export const exerciseKey = (name: string): string => digest(name, KEY_LENGTH);
export const itemKey = (id: string): string => digest(id, 8);

/** A question or a practice problem. */
export interface Exercise {
  /** `lesson/question` or `topic/number`. */
  readonly name: string;
  /** A hash of the name, so that saved work survives the reordering of items. */
  readonly key: string;
  /** The index of its item. */
  readonly index: number;
  readonly label: string;
  readonly outOf: number;
  /** The student earned its points in another edition than the one that they now play. */
  readonly isWithdrawn?: boolean | undefined;
}

export interface WorkEntry {
  /** The points at the first attempt; undefined for a draft. */
  readonly score: number | undefined;
  /** The ids of the chosen options, or the text typed for each part. */
  readonly answers: readonly string[];
}

export interface StudentWork {
  /** The hash of the current item's id, and the stop within it. */
  readonly item: string;
  readonly stop: number;
  /** By exercise key, with the most recently changed last. */
  readonly entries: ReadonlyMap<string, WorkEntry>;
  /** The release in which it was begun. Releases up to 0.10.0 did not save it. */
  readonly release?: string;
  /** The `stepKeys` of what the student was given. Releases up to 1.0.0 did not save them. */
  readonly steps?: readonly string[] | undefined;
}

export const NO_WORK: StudentWork = { item: '', stop: 0, entries: new Map() };

/** Names whose hashes collide are hashed again. */
export function withKeys(exercises: readonly Omit<Exercise, 'key'>[]): readonly Exercise[] {
  const keys = new Map<string, string>();
  const taken = new Set<string>();
  for (const name of exercises.map((exercise) => exercise.name).sort()) {
    let key = exerciseKey(name);
    while (taken.has(key)) key = exerciseKey(key + name);
    taken.add(key);
    keys.set(name, key);
  }
  return exercises.map(({ name, index, label, outOf }) => ({
    name,
    index,
    label,
    outOf,
    key: keys.get(name)!,
  }));
}

/** Takes the later answers and position. An earlier score stands, because it was the first attempt. */
export function mergedWork(earlier: StudentWork, later: Partial<StudentWork>): StudentWork {
  const entries = new Map(earlier.entries);
  for (const [key, { score, answers }] of later.entries ?? []) {
    entries.delete(key);
    entries.set(key, { answers, score: earlier.entries.get(key)?.score ?? score });
  }
  const [release] = [earlier.release ?? [], later.release ?? []].flat().sort(compareReleases);
  return { ...earlier, ...later, entries, ...(release && { release }) };
}

/**
 * The answers that count for these exercises although they were saved under a copy's name, by key. A student who was asked under
 * both names may have been told either score, and so keeps the better one.
 */
export function answersToCopies(
  exercises: readonly Pick<Exercise, 'name' | 'key'>[],
  { entries }: StudentWork,
): ReadonlyMap<string, WorkEntry> {
  const found = new Map<string, WorkEntry>();
  for (const { name, key } of exercises)
    for (const other of copiedNames(name, exercises)) {
      const [entry, best] = [entries.get(exerciseKey(other)), found.get(key) ?? entries.get(key)];
      if (entry && (entry.score ?? -1) > (best?.score ?? -1)) found.set(key, entry);
    }
  return found;
}

/** In a results file of 1.0.0, one that did not count for the student is out of 0. */
export interface ScoredExercise extends Pick<Exercise, 'name' | 'label' | 'outOf' | 'isWithdrawn'> {
  /** Null if it is not answered. */
  readonly score: number | null;
}

export const scored = (exercises: readonly Exercise[], { entries }: StudentWork): readonly ScoredExercise[] =>
  exercises.map(({ name, label, outOf, key, isWithdrawn }) => {
    const score = entries.get(key)?.score;
    return {
      name,
      label,
      outOf,
      score: score === undefined ? null : Math.min(score, outOf),
      ...(isWithdrawn && { isWithdrawn }),
    };
  });

/** Empty unless the total includes questions from another edition. */
export function updateNote(scores: readonly ScoredExercise[]): string {
  const { points, outOf } = totalsOf(scores.filter(({ isWithdrawn }) => isWithdrawn));
  return outOf > 0
    ? `This includes ${points} of ${plural(outOf, 'point')} for questions that are no longer asked.`
    : '';
}

export interface ScoreTotals {
  readonly points: number;
  readonly outOf: number;
  /** How many exercises count. */
  readonly questions: number;
  readonly answered: number;
  /** Rounded to two decimals. */
  readonly percent: number;
}

export function totalsOf(exercises: readonly ScoredExercise[]): ScoreTotals {
  const points = exercises.reduce((sum, { score }) => sum + (score ?? 0), 0);
  const outOf = exercises.reduce((sum, exercise) => sum + exercise.outOf, 0);
  const answered = exercises.filter(({ score }) => score !== null).length;
  const questions = exercises.filter((exercise) => exercise.outOf > 0).length;
  return { points, outOf, questions, answered, percent: Math.round((10_000 * points) / (outOf || 1)) / 100 };
}
