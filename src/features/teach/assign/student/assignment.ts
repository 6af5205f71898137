/** Loads the items of a student's assignment. */
import { createItemLoader } from '../../lectures/content/load-items.ts';
import { type LoadedLecture, prepareLecture } from '../../lectures/content/load-lecture.ts';
import { resultsOf } from '../../lectures/play/results.ts';
import { NO_WORK, withKeys } from '../../../../stored/grades/scoring.ts';
import type { WorkEvidence } from '../../../../stored/grades/unrecorded-work.ts';
import { type Assigned, restoreAssignment } from '../../../../stored/grades/restore-assignment.ts';
import { findLecture, isReadyMade } from '../../lectures/storage/find-lecture.ts';

export type Assignment = LoadedLecture & Assigned;

function assignmentOf(loaded: LoadedLecture): Assignment {
  // A missing item would change the total, and so the score.
  const error = loaded.items.find((item) => item.error !== undefined)?.error;
  if (error !== undefined) throw new Error(`${error} Reload the page, or tell your lecturer.`);
  return { ...loaded, exercises: withKeys(resultsOf(loaded.items)), renamed: new Map() };
}

/** Rejects with a message for the student if an item cannot be loaded. */
export async function assignmentFor(
  exported: LoadedLecture,
  work = NO_WORK,
  evidence: WorkEvidence = {},
): Promise<Assignment> {
  // With the same contained lessons, it generates each practice problem once.
  const loadItems = createItemLoader();
  return await restoreAssignment(
    assignmentOf(exported),
    {
      prepare: async (lecture) => assignmentOf(await prepareLecture(exported.key, lecture)),
      async load(lecture) {
        const items = await loadItems(lecture);
        return { itemIds: items.map(({ item }) => item.id), exercises: withKeys(resultsOf(items)) };
      },
      readyMade: async (id) => (isReadyMade(id) ? await findLecture(id) : undefined),
    },
    work,
    evidence,
  );
}
