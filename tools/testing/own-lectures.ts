/** What a lecturer and a student do with a lecture that is stored in the browser. */
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { deleteLesson, newId, ownLessons } from '../../src/app/own-lessons/own-lessons.ts';
import { assignmentFor } from '../../src/features/teach/assign/student/assignment.ts';
import { scored, type ScoredExercise } from '../../src/stored/grades/scoring.ts';
import { startSession } from '../../src/features/teach/assign/student/session.ts';
import { browserStorage, type WorkStorage } from '../../src/features/teach/assign/student/storage.ts';
import { openDraft } from '../../src/features/teach/lectures/builder/draft.ts';
import { prepareLecture } from '../../src/features/teach/lectures/content/load-lecture.ts';
import { lectureText } from '../../src/features/teach/lectures/share/export.ts';
import { openEditedPassage } from '../../src/features/teach/lectures/source/edited-passage.ts';
import { findLecture } from '../../src/features/teach/lectures/storage/find-lecture.ts';
import {
  addLecture,
  deleteLecture,
  savedLectures,
} from '../../src/features/teach/lectures/storage/saved-lectures.ts';
import { CURRENT_RELEASE } from '../../src/course/lesson/course/version.ts';
import { parseLecture } from '../../src/course/lecture/parse.ts';
import { stubIndexedDb } from './indexed-db.ts';
import { stubLocalStorage } from './local-storage.ts';
import { stubLessonChecks } from './sample-lecture.ts';

export function withEmptyBrowser(): void {
  beforeEach(() => {
    stubLessonChecks();
    stubIndexedDb();
    stubLocalStorage();
    vi.stubGlobal('window', new EventTarget());
    vi.stubGlobal('reportError', expect.unreachable);
  });
  afterEach(async () => {
    for (const { key } of await savedLectures()) await deleteLecture(key);
    for (const { id } of await ownLessons()) await deleteLesson(id);
  });
}

/** Returns the key of the imported lecture. */
export const importText = (text: string): Promise<string> => addLecture(parseLecture(text).lecture!);

export const importItems = (items: string, release = CURRENT_RELEASE): Promise<string> =>
  importText(`---\nlecture: 4\nid: ${newId().replace('own', 'week')}\nrelease: ${release}\n---\n\n${items}`);

/** Opens an item in the editor, changes its text and leaves. */
export async function editPassage(
  key: string,
  item: string,
  change: (text: string) => string,
): Promise<void> {
  const edited = await openEditedPassage(await openDraft(key), item);
  edited.edit(change(edited.store.getState().text), () => undefined);
  await edited.saveNow();
}

export const backupOf = async (key: string): Promise<string> => lectureText(await findLecture(key), true);

export const STUDENT = { name: 'Ada', id: '1' };

/** Opens the lecture as an assignment, answers these questions correctly, and returns all scores. */
export async function doHomework(
  key: string,
  answers: (name: string) => boolean = () => false,
  storage?: WorkStorage,
): Promise<readonly ScoredExercise[]> {
  const lecture = parseLecture(await lectureText(await findLecture(key), false)).lecture!;
  const kept = storage ?? browserStorage(lecture.id, STUDENT);
  const assignment = await assignmentFor(await prepareLecture(key, lecture), kept.read());
  const session = startSession(assignment, kept);
  for (const { name } of assignment.exercises)
    if (answers(name) && !session.entryOf(name)) session.record(name, { answers: [], score: 1 });
  session.close();
  return scored(assignment.exercises, kept.read());
}
