/** Decides whether two results files are for the same assignment, although an update of Parley changed its questions. */
import { questionChanges } from 'virtual:question-changes';
import { currentQuestion } from '../../../../course/compat/redirects.ts';
import { idFrom } from '../../../../course/lesson/ids/id.ts';
import { isKindId } from '../../../../course/practice/catalog.ts';
import { entryOf } from '../../../parts/course/load-lesson.ts';
import { isBundled } from '../editions/bundled.ts';
import type { ScoredExercise } from '../scoring.ts';
import type { StudentResults } from './results-file.ts';

/** The exercises of the export that saved the file. */
export const askedIn = ({ exercises }: StudentResults): readonly ScoredExercise[] =>
  exercises.filter(({ isWithdrawn }) => !isWithdrawn);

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

/** A lecture file called “Raft lecture” gets the id of a ready-made lecture from its title. */
const isFromParley = ({ assignment: { id, title } }: StudentResults): boolean =>
  isBundled(id) && id !== idFrom(title);

/** The id does not suffice, because that of a lecture file defaults to its title, and two may be called “Quiz”. */
export function isSameAssignment(a: StudentResults, b: StudentResults): boolean {
  if (a.assignment.id !== b.assignment.id) return false;
  if (isFromParley(a) && isFromParley(b)) return true;
  const [ofA, ofB] = [namesIn(a), namesIn(b)];
  return (
    a.assignment.title === b.assignment.title &&
    [hasAddedSteps, isUpdate].some((follows) => follows(ofA, ofB) || follows(ofB, ofA))
  );
}
