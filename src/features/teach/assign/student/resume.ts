/** Starts a student's session on the edition in which their work was begun. */
import type { LoadedLecture } from '../../lectures/content/load-lecture.ts';
import { assignmentFor } from './assignment.ts';
import { isSuccessorWork, successorAssignments } from '../../../../stored/grades/unrecorded-work.ts';
import type { StudentIdentity } from '../identity.ts';
import type { Submission } from '../results/read-submissions.ts';
import { askedIn } from '../../../../stored/grades/same-assignment.ts';
import { mergedWork, type StudentWork } from '../../../../stored/grades/scoring.ts';
import { type AssignmentSession, startSession } from './session.ts';
import { browserStorage, type WorkStorage } from './storage.ts';
import { readWork } from '../../../../stored/grades/suspend-data.ts';

export const resumeInLms = async (
  exported: LoadedLecture,
  storage: WorkStorage,
): Promise<AssignmentSession> =>
  startSession(await assignmentFor(exported, storage.read(), { percent: storage.savedPercent }), storage);

/** A student without answers gets any that were saved while the assignment of a merged lesson had the id of its successor. */
export function workInBrowser(assignment: string, student: StudentIdentity): StudentWork {
  const own = browserStorage(assignment, student).read();
  if (own.steps ?? own.entries.size > 0) return own;
  for (const id of successorAssignments(assignment)) {
    const work = browserStorage(id, student).read();
    if (work.entries.size > 0 && isSuccessorWork(assignment, id, work)) return work;
  }
  return own;
}

export async function resumeInBrowser(
  exported: LoadedLecture,
  student: StudentIdentity,
  work = workInBrowser(exported.lecture.id, student),
  listed?: readonly string[],
): Promise<AssignmentSession> {
  const assignment = await assignmentFor(exported, work, { listed });
  const storage = browserStorage(exported.lecture.id, student);
  storage.write(work, assignment.exercises, false);
  return startSession(assignment, storage);
}

/** Rejects with a message for the student. */
export async function resumeFromFile(
  exported: LoadedLecture,
  { file, results }: Submission,
): Promise<AssignmentSession> {
  const { id } = exported.lecture;
  const { assignment, student } = results;
  const work = readWork(results.work);
  if (!work || !(assignment.id === id || isSuccessorWork(id, assignment.id, work)))
    throw new Error(
      `${file} belongs to another assignment, “${assignment.title}”. Choose the file that you saved from this one.`,
    );
  const here = browserStorage(id, student).read();
  // The file decides the edition. This browser may only have inferred one, or been given today's.
  const { release: _release, steps: _steps, ...answers } = here;
  const merged = work.entries.size > 0 || here.entries.size === 0 ? mergedWork(answers, work) : here;
  return await resumeInBrowser(
    exported,
    student,
    merged,
    askedIn(results).map(({ name }) => name),
  );
}
