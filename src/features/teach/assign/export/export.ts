/** Checks that a lecture can be assigned, and exports it. */
import { listInWords, plural } from '../../../../engine/words.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { fileStemFrom } from '../../../../course/lesson/ids/id.ts';
import type { AssignmentFormat } from '../../../../playback/links/embedded-source.ts';
import { createItemLoader } from '../../lectures/content/load-items.ts';
import { numberedItemAt } from '../../lectures/content/numbering.ts';
import { resultsOf } from '../../lectures/play/results.ts';
import { lectureCopy, lecturePage } from '../../lectures/share/export.ts';
import { save, savedMessage } from '../../../../app/shell/download.ts';
import { MAX_EXERCISES } from '../../../../stored/grades/scoring.ts';
import { scormPackage } from './scorm-package.ts';

/** Says what will be scored. Rejects with a message for the user if students could not complete it. */
export async function describeAssignment(lecture: Lecture): Promise<string> {
  const items = await createItemLoader()(lecture);
  if (items.length === 0) throw new Error('The lecture is empty. Add items to it first.');
  const broken = items.findIndex(({ error }) => error !== undefined);
  if (broken >= 0)
    throw new Error(
      `Fix or remove item ${numberedItemAt(items, broken)!.number} first. ${items[broken]!.error}`,
    );
  const exercises = resultsOf(items);
  if (exercises.length > MAX_EXERCISES)
    throw new Error(
      `It has ${exercises.length} questions, and the limit is ${MAX_EXERCISES}. Split it into several assignments.`,
    );
  const points = exercises.reduce((sum, { outOf }) => sum + outOf, 0);
  const summary =
    points === 0
      ? `${plural(lecture.items.length, 'item')} and no questions. An LMS will record completion, but no score.`
      : `${plural(lecture.items.length, 'item')}, with ${plural(exercises.length, 'question')} worth ${plural(points, 'point')}. The first attempt counts.`;
  const earlier = [...new Set(items.flatMap(({ step }) => step.edition?.release ?? []))];
  const changes = earlier.length === 0 ? '' : ` It plays the earlier edition of ${listInWords(earlier)}.`;
  return summary + changes;
}

/** Downloads the students' copy and returns a status message. */
export async function exportAssignment(
  lecture: Lecture,
  format: AssignmentFormat,
  withPdfNotes = false,
): Promise<string> {
  const page = await lecturePage(await lectureCopy(lecture, withPdfNotes ? 'pdf' : 'none'), format);
  const [file, ending] =
    format === 'scorm' ? [await scormPackage(lecture, page), 'scorm.zip'] : [page, 'assignment.html'];
  const name = `${fileStemFrom(lecture.title) || 'parley'}-${ending}`;
  save(file, name);
  return savedMessage(name);
}
