/** Decides whether two results files are for the same assignment, although an edit or an update of Parley changed its questions. */
import { questionChanges } from 'virtual:question-changes';
import { originalQuestion } from './copied-questions.ts';
import { currentQuestion } from '../ids/redirects.ts';
import { idOfTitle } from '../../course/lecture/lecture.ts';
import { isKindId } from '../../course/lesson/course/problem-kinds.ts';
import { assignedLesson } from './bundled.ts';
import { answersToCopies, exerciseKey, type ScoredExercise } from './scoring.ts';
import { readWork } from './suspend-data.ts';
import type { StudentResults } from './results-file.ts';
import { entryOf } from '../editions/lesson-called.ts';

/** The exercises of the export that saved the file. */
export const askedIn = ({ exercises }: StudentResults): readonly ScoredExercise[] =>
  exercises.filter(({ isWithdrawn }) => !isWithdrawn);

/** A file in which 1.3.0 named questions after a copy of their lesson, with their original names and the points earned under either. */
export function withCopiesRejoined(results: StudentResults): StudentResults {
  const exercises = results.exercises.map((one) => ({ ...one, key: exerciseKey(one.name) }));
  const work = readWork(results.work);
  const found = work && answersToCopies(exercises, work);
  return {
    ...results,
    exercises: exercises.map(({ key, ...one }) => {
      const original = originalQuestion(one.name);
      const isShared = exercises.some(({ name }) => name !== one.name && originalQuestion(name) === original);
      const score = found?.get(key)?.score;
      return {
        ...one,
        name: isShared ? one.name : original,
        score: score === undefined ? one.score : Math.min(score, one.outOf),
      };
    }),
  };
}

const namesIn = (results: StudentResults): readonly string[] =>
  askedIn(results).map(({ name }) => currentQuestion(name));

function isFromCourse(name: string): boolean {
  const [source = '', id = ''] = name.split('/');
  return entryOf(source) !== undefined && !(isKindId(source) && /^\d+$/.test(id));
}

const includesAll = (names: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((name) => names.includes(name));

/** An update gives a step the questions of a later edition. It touches neither problems nor a lecturer's own questions. */
function isUpdate(earlier: readonly string[], later: readonly string[]): boolean {
  const changes = questionChanges.filter(
    ({ before, after }) => includesAll(earlier, before) && includesAll(later, after),
  );
  // One step may have lost its question and another gained one, but that would also join quizzes with nothing in common.
  const sharesStep =
    earlier.some((name) => later.includes(name)) ||
    changes.some(({ before, after }) => before.length > 0 && after.length > 0);
  return (
    (sharesStep || earlier.length === 0 || later.length === 0) &&
    includesAll([...later, ...changes.flatMap(({ before }) => before)], earlier) &&
    includesAll([...earlier, ...changes.flatMap(({ after }) => after)], later)
  );
}

const hasAddedSteps = (earlier: readonly string[], later: readonly string[]): boolean =>
  earlier.length > 0 &&
  includesAll(later, earlier) &&
  later.every((name) => earlier.includes(name) || isFromCourse(name));

/** An edit changes what a passage asks, but not which step or demonstration it is. */
function haveSamePassages(a: StudentResults, b: StudentResults): boolean {
  const [ofA = [], ofB = []] = [a, b].map(({ work }) => readWork(work)?.steps);
  return ofA.length > 0 && ofA.length === ofB.length && includesAll(ofA, ofB);
}

/** The id of a lecture file defaults to its title, and two may be called “Quiz”. So may two own lessons. */
const hasChosenId = ({ assignment: { id, title } }: StudentResults): boolean =>
  id !== idOfTitle(title) && !/^(lesson|problems)-/.test(id);

/** The id alone does not suffice, because a lecturer may copy it into another file. */
export function isSameAssignment(a: StudentResults, b: StudentResults): boolean {
  if (a.assignment.id !== b.assignment.id) return false;
  const [ofA, ofB] = [namesIn(a), namesIn(b)];
  const asksTheSame = ofA.length > 0 && includesAll(ofA, ofB) && includesAll(ofB, ofA);
  if (asksTheSame || haveSamePassages(a, b) || assignedLesson(a.assignment.id) !== undefined) return true;
  return (
    a.assignment.title === b.assignment.title &&
    (hasChosenId(a) || [hasAddedSteps, isUpdate].some((follows) => follows(ofA, ofB) || follows(ofB, ofA)))
  );
}
