/** Lets an item play the user's own copy of its lesson or demonstration, so that the editor changes the item in place. */
import { withItemChanged } from '../../../course/lecture/edits.ts';
import type { Lecture, LectureItem } from '../../../course/lecture/lecture.ts';
import { fieldsFor } from '../../../course/lecture/passage.ts';
import { type PassageStop } from '../../../course/lesson/passage-stops.ts';
import { sentencesIn, withSentence } from '../../../course/lecture/rewording.ts';
import { CURRENT_RELEASE } from '../../../course/compat/version.ts';
import { isOwn } from '../../../course/lesson/ids/id.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { withHeadlinesReplaced } from '../../create/editor/stop-lines.ts';
import { setEditedFor } from '../../parts/own-lessons/edited-for.ts';
import { newId, type OwnLesson, ownLesson, saveLesson } from '../../parts/own-lessons/own-lessons.ts';
import { checkedLesson } from './content/lesson-library.ts';
import type { LoadedPassage } from './content/load-passage.ts';

export const EDIT_SOURCE = 'Edit questions and actions';

async function textOf(id: string, { lessons }: Lecture): Promise<OwnLesson> {
  const own = isOwn(id) ? await ownLesson(id) : undefined;
  if (own) return own;
  const { originalText } = await import('../../create/editor/lesson-to-edit.ts');
  const markdown = Object.hasOwn(lessons, id) ? lessons[id] : await originalText(id);
  if (markdown === undefined)
    throw new Error('This lesson is no longer part of the course, so it cannot be copied.');
  return { id: newId(), markdown, changed: Date.now() };
}

export interface OwnCopy {
  /** Gives the item its new source. */
  readonly change: (lecture: Lecture) => Lecture;
  /** Opens the editor at a stop. It leads `back` to that address. */
  readonly open: (stop: PassageStop, back: string) => void;
}

/** The lecturer's sentences move into the text, where the editor shows them. Rejects with a message for the user. */
export async function ownCopyOf(
  lecture: Lecture,
  item: LectureItem,
  passage: LoadedPassage,
): Promise<OwnCopy> {
  const source = await textOf(passage.lesson.id, lecture);
  const { id } = source;
  const lesson = await checkedLesson(id, source.markdown);
  const { text: markdown, replaced } = withHeadlinesReplaced(
    lesson,
    source.markdown,
    sentencesIn(item.reworded),
  );
  await saveLesson({ ...source, markdown, changed: Date.now(), version: newId() });
  const fields = {
    kind: 'step',
    ...fieldsFor({ kind: 'step', target: id }, passage.stops, passage.range),
    release: CURRENT_RELEASE,
    was: undefined,
    reworded: replaced.reduce((left, place) => withSentence(left, place, undefined), item.reworded),
  } as const;
  return {
    change: (old) =>
      withItemChanged({ ...old, lessons: { ...old.lessons, [id]: markdown } }, item.id, fields),
    open({ place }, back) {
      const [step, stop] = place.split('/');
      setEditedFor({ own: id, address: back });
      location.hash = writeRoute({ page: 'write', own: id, step, stop });
    },
  };
}
