/** Works out what `parley class` needs in order to show what is being presented. */
import { fileStemFrom, isOwn, LECTURE_PREFIX } from '../../../course/lesson/ids/id.ts';
import { DEFAULT_CLASS_PORT } from '../../../playback/links/class-addresses.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { lessonAsLecture } from '../assign/export/sources.ts';
import { IN_THIS_FILE, lectureAddress } from '../lectures/address.ts';
import { addedProtocolOf, lectureCopy, lectureFile } from '../lectures/share/export.ts';
import { findLecture } from '../lectures/storage/find-lecture.ts';
import { loadProject } from '../../../app/project/project.ts';

export type SetupPlan =
  /** Every copy of Parley has it, at this address. */
  | { readonly address: string }
  | {
      /** A lecture with its notes. Its name needs no quotes in any shell. */
      readonly file: File;
      readonly missingDecks: readonly string[];
      /** The title of a protocol that only the site's project has. */
      readonly addedProtocol: string | undefined;
    };

/** `presented` is the id of a lesson, or of the lesson that stands for a lecture. */
export async function setupPlan(presented: string): Promise<SetupPlan> {
  const isLecture = presented.startsWith(LECTURE_PREFIX);
  const id = isLecture ? presented.slice(LECTURE_PREFIX.length) : presented;
  const added = (await loadProject())?.[isLecture ? 'lectures' : 'lessons'] ?? [];
  if (!isOwn(id) && id !== IN_THIS_FILE && !added.some((other) => other.id === id)) {
    const route = isLecture ? lectureAddress(id, 'present') : writeRoute({ page: 'lesson', lesson: id });
    return { address: `http://localhost:${DEFAULT_CLASS_PORT}/${route}` };
  }
  const lecture = await (isLecture ? findLecture(id) : lessonAsLecture(id));
  const copy = await lectureCopy(lecture, 'all');
  const stem = `${fileStemFrom(lecture.title) || 'lecture'}-with-notes`;
  return {
    file: await lectureFile(copy, stem),
    missingDecks: copy.missing,
    addedProtocol: await addedProtocolOf(lecture),
  };
}
