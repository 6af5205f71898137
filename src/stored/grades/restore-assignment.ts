/** The door for a student's work. It gives them the assignment as it was when they began, whatever has been revised since. */
import type { Lecture } from '../../course/lecture/lecture.ts';
import { CURRENT_RELEASE } from '../../course/lesson/course/version.ts';
import { chooseEdition } from '../editions/choose-edition.ts';
import { bundledExports } from './bundled.ts';
import { copiedNames } from './copied-questions.ts';
import { stepKeys, withRecordedSteps } from './recorded-steps.ts';
import { answersToCopies, type Exercise, exerciseKey, type StudentWork, type WorkEntry } from './scoring.ts';
import {
  fitOfWork,
  type LoadedExport,
  selectionExports,
  successorQuestion,
  type WorkEvidence,
} from './unrecorded-work.ts';

export interface Assigned {
  readonly lecture: Lecture;
  readonly exercises: readonly Exercise[];
  /** Answers that were saved under another name for the question, by this edition's keys. */
  readonly renamed: ReadonlyMap<string, WorkEntry>;
}

interface AssignmentLoader<A> {
  readonly prepare: (lecture: Lecture) => Promise<A>;
  /** What a lecture asks, as far as it can be loaded. */
  readonly load: (lecture: Lecture) => Promise<Pick<LoadedExport, 'itemIds' | 'exercises'>>;
  readonly readyMade: (id: string) => Promise<Lecture | undefined>;
}

/** A student may have answered in the exports of two releases. A point earned in the other one still counts, once. */
function withPointsFrom<A extends Assigned>(
  others: readonly Exercise[],
  assignment: A,
  { entries }: StudentWork,
): A {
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

async function assignmentAsBegun<A extends Assigned>(
  asExported: A,
  { prepare, load, readyMade }: AssignmentLoader<A>,
  work: StudentWork,
  evidence: WorkEvidence,
): Promise<A> {
  const { lecture } = asExported;
  const { steps } = work;
  const hasAllAnswers = ({ exercises }: Assigned): boolean =>
    [...work.entries.keys()].every((saved) => exercises.some((exercise) => exercise.key === saved));
  if ((work.item === '' || steps?.join() === stepKeys(lecture).join()) && hasAllAnswers(asExported))
    return asExported;

  const bundled = await bundledExports(lecture, await readyMade(lecture.id));
  const begun =
    steps &&
    (bundled.find((one) => stepKeys(one.lecture).every((step) => steps.includes(step)))?.lecture ??
      (await withRecordedSteps(lecture, steps)));
  const recorded = begun && (await prepare(begun));
  if (recorded && hasAllAnswers(recorded)) return recorded;

  const all: LoadedExport[] = [];
  const earlier = bundled.length > 0 ? bundled : await selectionExports(lecture, work, evidence);
  for (const one of [{ release: CURRENT_RELEASE, lecture }, ...earlier])
    all.push({ ...one, ...(await load({ ...one.lecture, lessons: lecture.lessons })) });
  // These name the questions of the course that the lecturer has deleted.
  const unedited = lecture.items.map((item) =>
    item.edited === undefined ? item : { ...item, edited: undefined },
  );
  const others = [
    ...all.flatMap(({ exercises }) => exercises),
    ...(await load({ ...lecture, items: unedited })).exercises,
  ];
  const likeliest = await chooseEdition(all, (one) => fitOfWork(one, work, evidence));
  const assignment = recorded ?? (await prepare(likeliest!.lecture));
  const hasEveryPassage = steps?.every((step) => stepKeys(assignment.lecture).includes(step));
  const known = [...others, ...assignment.exercises];
  return withPointsFrom(
    [...others, ...(hasEveryPassage ? deletedQuestions(known, work) : [])],
    assignment,
    work,
  );
}

export async function restoreAssignment<A extends Assigned>(
  exported: A,
  loader: AssignmentLoader<A>,
  work: StudentWork,
  evidence: WorkEvidence,
): Promise<A> {
  const assignment = await assignmentAsBegun(exported, loader, work, evidence);
  const renamed = new Map([...assignment.renamed, ...answersToCopies(assignment.exercises, work)]);
  return { ...assignment, renamed };
}
