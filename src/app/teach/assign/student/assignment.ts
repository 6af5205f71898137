/** Gives a student the assignment as it was when they began, whatever has been revised since. */
import { copiedNames } from '../../../../stored/grades/copied-questions.ts';
import { CURRENT_RELEASE } from '../../../../course/lesson/course/version.ts';
import { createItemLoader } from '../../lectures/content/load-items.ts';
import { type LoadedLecture, prepareLecture } from '../../lectures/content/load-lecture.ts';
import { resultsOf } from '../../lectures/play/results.ts';
import {
  answersToCopies,
  type Exercise,
  exerciseKey,
  NO_WORK,
  type StudentWork,
  withKeys,
  type WorkEntry,
} from '../../../../stored/grades/scoring.ts';
import { bundledExports } from '../../../../stored/grades/bundled.ts';
import { stepKeys, withRecordedSteps } from '../../../../stored/grades/recorded-steps.ts';
import {
  likeliestExport,
  type LoadedExport,
  selectionExports,
  successorQuestion,
  type WorkEvidence,
} from '../../../../stored/grades/unrecorded-work.ts';

export interface Assignment extends LoadedLecture {
  readonly exercises: readonly Exercise[];
  /** Answers that were saved under another name for the question, by this edition's keys. */
  readonly renamed: ReadonlyMap<string, WorkEntry>;
}

function assignmentOf(loaded: LoadedLecture): Assignment {
  // A missing item would change the total, and so the score.
  const error = loaded.items.find((item) => item.error !== undefined)?.error;
  if (error !== undefined) throw new Error(`${error} Reload the page, or tell your lecturer.`);
  return { ...loaded, exercises: withKeys(resultsOf(loaded.items)), renamed: new Map() };
}

/** A student may have answered in the exports of two releases. A point earned in the other one still counts, once. */
function withPointsFrom(
  others: readonly Exercise[],
  assignment: Assignment,
  { entries }: StudentWork,
): Assignment {
  const exercises = [...assignment.exercises];
  const renamed = new Map<string, WorkEntry>();
  for (const other of others) {
    const entry = entries.get(other.key);
    const same = exercises.filter(({ name }) => successorQuestion(name) === successorQuestion(other.name));
    if (!entry || same.some(({ key }) => entries.has(key))) continue;
    if (same[0]) renamed.set(same[0].key, entry);
    else if (entry.score) exercises.push({ ...other, index: -1, isWithdrawn: true });
  }
  return { ...assignment, exercises, renamed };
}

/** A point stays although an edit has deleted its question, of which the students' copy has not even the name. */
function deletedQuestions(known: readonly Exercise[], { entries }: StudentWork): readonly Exercise[] {
  const keys = new Set(known.flatMap(({ name, key }) => [key, ...copiedNames(name, []).map(exerciseKey)]));
  return [...entries.keys()]
    .filter((key) => !keys.has(key) && entries.get(key)!.score === 1)
    .map((key) => ({ key, name: `deleted/${key}`, label: 'A deleted question', outOf: 1, index: -1 }));
}

async function assignmentAsBegun(
  exported: LoadedLecture,
  work: StudentWork,
  evidence: WorkEvidence,
): Promise<Assignment> {
  const { key, lecture } = exported;
  const { steps } = work;
  const hasAllAnswers = ({ exercises }: Assignment): boolean =>
    [...work.entries.keys()].every((saved) => exercises.some((exercise) => exercise.key === saved));
  const asExported = assignmentOf(exported);
  if ((work.item === '' || steps?.join() === stepKeys(lecture).join()) && hasAllAnswers(asExported))
    return asExported;

  const bundled = await bundledExports(lecture);
  const begun =
    steps &&
    (bundled.find((one) => stepKeys(one.lecture).every((step) => steps.includes(step)))?.lecture ??
      (await withRecordedSteps(lecture, steps)));
  const recorded = begun && assignmentOf(await prepareLecture(key, begun));
  if (recorded && hasAllAnswers(recorded)) return recorded;

  // With the same contained lessons, it generates each practice problem once.
  const load = createItemLoader();
  const all: LoadedExport[] = [];
  const earlier = bundled.length > 0 ? bundled : await selectionExports(lecture, work, evidence);
  for (const one of [{ release: CURRENT_RELEASE, lecture }, ...earlier]) {
    const items = await load({ ...one.lecture, lessons: lecture.lessons });
    all.push({ ...one, itemIds: items.map(({ item }) => item.id), exercises: withKeys(resultsOf(items)) });
  }
  // These name the questions of the course that the lecturer has deleted.
  const unedited = lecture.items.map((item) =>
    item.edited === undefined ? item : { ...item, edited: undefined },
  );
  const others = [
    ...all.flatMap(({ exercises }) => exercises),
    ...withKeys(resultsOf(await load({ ...lecture, items: unedited }))),
  ];
  const assignment =
    recorded ?? assignmentOf(await prepareLecture(key, likeliestExport(all, work, evidence).lecture));
  const hasEveryPassage = steps?.every((step) => stepKeys(assignment.lecture).includes(step));
  const known = [...others, ...assignment.exercises];
  return withPointsFrom(
    [...others, ...(hasEveryPassage ? deletedQuestions(known, work) : [])],
    assignment,
    work,
  );
}

/** Rejects with a message for the student if an item cannot be loaded. */
export async function assignmentFor(
  exported: LoadedLecture,
  work = NO_WORK,
  evidence: WorkEvidence = {},
): Promise<Assignment> {
  const assignment = await assignmentAsBegun(exported, work, evidence);
  const renamed = new Map([...assignment.renamed, ...answersToCopies(assignment.exercises, work)]);
  return { ...assignment, renamed };
}
