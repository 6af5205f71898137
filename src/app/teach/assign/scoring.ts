/** What an assignment scores, and a student's work on it. */
import {
  currentOption,
  currentQuestion,
  formerQuestions,
  redirects,
} from '../../../course/compat/redirects.ts';
import { compareReleases } from '../../../course/compat/released-steps.ts';
import { CURRENT_RELEASE } from '../../../course/compat/version.ts';
import { plural } from '../../../engine/words.ts';
import { digest } from '../../../course/lesson/ids/digest.ts';

export const PRACTICE_ONLY =
  'Scores are computed in the student’s browser, where the answers can be looked up and the result can be changed. They suit practice, not exams.';

/** This many scores always fit into SCORM's suspend data. */
export const MAX_EXERCISES = 600;

export const KEY_LENGTH = 5;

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
}

/** The names of the exercises that an item had. If several steps or lessons were merged into it, there is a list for each. */
export type Origins = readonly (readonly string[])[];

/** An assignment as an earlier release exported it. */
export interface Edition {
  readonly release: string;
  readonly parts: readonly Origins[];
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
  /** The release in which the first answer was given. Releases up to 0.10.0 did not save it. */
  readonly release?: string;
}

export const NO_WORK: StudentWork = { item: '', stop: 0, entries: new Map() };

/** Names whose hashes collide are hashed again. */
export function withKeys(exercises: readonly Omit<Exercise, 'key'>[]): readonly Exercise[] {
  const keys = new Map<string, string>();
  const taken = new Set<string>();
  for (const name of exercises.map((exercise) => exercise.name).sort()) {
    let key = digest(name, KEY_LENGTH);
    while (taken.has(key)) key = digest(key + name, KEY_LENGTH);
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

/** Every stop scores the work again, and looks up each question that was ever withdrawn. */
const keysByName = new Map<string, string>();

function savedScore({ entries }: StudentWork, name: string): number | undefined {
  if (!keysByName.has(name)) keysByName.set(name, digest(name, KEY_LENGTH));
  return entries.get(keysByName.get(name)!)?.score;
}

/** Of several origins, a student had those that are known in full, or else in part, or else the shortest. */
const namesIn = ({ parts }: Edition, isKnown: (name: string) => boolean): readonly string[] => [
  ...new Set(
    parts.flatMap((origins) => {
      const known = origins.filter((names) => names.some(isKnown));
      const whole = known.filter((names) => names.every(isKnown));
      if (whole.length > 0) return whole.flat();
      return known.length > 0 ? known.flat() : origins.toSorted((a, b) => a.length - b.length)[0]!;
    }),
  ),
];

/** The release that asked most of the exercises which a student is known to have had. Of several, one that asked no others, or else the newest. */
function likeliestRelease(editions: readonly Edition[], isKnown: (name: string) => boolean): string {
  const fits = editions.map((edition) => {
    const names = namesIn(edition, isKnown);
    return { release: edition.release, known: names.filter(isKnown).length, isWhole: names.every(isKnown) };
  });
  const [best] = fits.sort((a, b) => b.known - a.known || Number(b.isWhole) - Number(a.isWhole));
  return best && best.known > 0 ? best.release : CURRENT_RELEASE;
}

/**
 * Adds the release to work that names none. A results file also `lists` the unanswered exercises, which identify the release that
 * saved it. If it has withdrawn questions, the work is older than that.
 */
export function withStartingRelease(
  work: StudentWork,
  editions: readonly Edition[],
  lists: readonly ScoredExercise[] = [],
): StudentWork {
  if ([...work.entries.values()].every(({ score }) => score === undefined))
    return { ...work, release: CURRENT_RELEASE };
  const listed = new Set(lists.some(({ isWithdrawn }) => isWithdrawn) ? [] : lists.map(({ name }) => name));
  const isKnown = (name: string): boolean => listed.has(name) || savedScore(work, name) !== undefined;
  return { ...work, release: work.release ?? likeliestRelease(editions, isKnown) };
}

/** Work that was saved before one of its questions was renamed or moved to another lesson, under today's keys. */
export function currentWork(
  exercises: readonly Exercise[],
  work: StudentWork,
  editions: readonly Edition[],
): StudentWork {
  const entries = new Map(work.entries);
  for (const { name, key } of exercises)
    for (const former of formerQuestions(name)) {
      const entry = work.entries.get(digest(former, KEY_LENGTH));
      if (entry && !entries.has(key))
        entries.set(key, { ...entry, answers: entry.answers.map((option) => currentOption(former, option)) });
    }
  return { ...withStartingRelease(work, editions), entries };
}

/** One that an update added, and that does not count for this student, is out of 0. */
export interface ScoredExercise extends Pick<Exercise, 'name' | 'label' | 'outOf'> {
  /** Null if it is not answered. */
  readonly score: number | null;
  /** The student had it in an earlier export, and an update of Parley has since taken it out. */
  readonly isWithdrawn?: boolean | undefined;
}

const withdrawnRow = (name: string, score: number | undefined): ScoredExercise => ({
  name,
  label: 'A question that is no longer asked',
  outOf: 1,
  score: score === undefined ? null : Math.min(score, 1),
  isWithdrawn: true,
});

/** Today's exercises, and the answers to questions that an update withdrew, moved away or dropped. Their points still count, once. */
function currentScores(
  exercises: readonly Exercise[],
  work: StudentWork,
  editions: readonly Edition[],
): readonly ScoredExercise[] {
  const rows = exercises.map(({ name, label, outOf, key }): ScoredExercise => {
    const score = work.entries.get(key)?.score;
    return { name, label, outOf, score: score === undefined ? null : Math.min(score, outOf) };
  });
  const counted = new Set(exercises.map(({ name }) => name));
  for (const name of [...redirects.questions.keys(), ...editions.flatMap(({ parts }) => parts.flat(2))]) {
    const score = savedScore(work, name);
    if (score === undefined || counted.has(currentQuestion(name))) continue;
    counted.add(currentQuestion(name));
    rows.push(withdrawnRow(name, score));
  }
  return rows;
}

/** The `current` scores without what was added since an edition, and with everything that it asked. */
function scoresIn(
  edition: Edition,
  current: readonly ScoredExercise[],
  work: StudentWork,
): readonly ScoredExercise[] {
  const rows = current.map((row) => (row.isWithdrawn ? row : { ...row, outOf: 0, score: null }));
  const unclaimed = new Map(current.map(({ name }, i) => [currentQuestion(name), i]));
  for (const name of namesIn(edition, (one) => savedScore(work, one) !== undefined)) {
    const i = unclaimed.get(currentQuestion(name)) ?? rows.length;
    // Two questions that have been merged count twice here, each with its own answer.
    unclaimed.delete(currentQuestion(name));
    const [row, former] = [current[i], withdrawnRow(name, savedScore(work, name))];
    rows[i] = !row ? former : row.name === name ? row : { ...row, score: former.score ?? row.score };
  }
  return rows;
}

/**
 * The score of each exercise in order, followed by those of withdrawn questions. An update never lowers a percentage: work is scored
 * on the questions of each release since it was begun, and the best result counts. Of equal ones, it is the one nearest to completion.
 */
export function scored(
  exercises: readonly Exercise[],
  work: StudentWork,
  editions: readonly Edition[] = [],
): readonly ScoredExercise[] {
  const current = currentScores(exercises, work, editions);
  const earlier = editions
    .filter(({ release }) => compareReleases(release, work.release ?? CURRENT_RELEASE) >= 0)
    .map((edition) => scoresIn(edition, current, work));
  return [current, ...earlier]
    .map((rows) => ({ rows, ...totalsOf(rows) }))
    .sort((a, b) => b.percent - a.percent || a.questions - a.answered - (b.questions - b.answered))[0]!.rows;
}

/** Whether nothing that counts is left to answer. */
export const isFinished = (scores: readonly ScoredExercise[]): boolean =>
  scores.every(({ score, outOf, isWithdrawn }) => score !== null || outOf === 0 || isWithdrawn);

/** Says how an update affects the total. Empty if it does not. */
export function updateNote(scores: readonly ScoredExercise[]): string {
  const { points, outOf } = totalsOf(scores.filter(({ isWithdrawn }) => isWithdrawn));
  const added = scores.filter((row) => row.outOf === 0).length;
  return [
    outOf > 0 &&
      `This includes ${points} of ${plural(outOf, 'point')} for questions that are no longer asked.`,
    added > 0 &&
      `An update added ${plural(added, 'question')}, which will count only if that does not lower the percentage.`,
  ]
    .filter(Boolean)
    .join(' ');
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
