/** Adds image files to the text of an item. */
import { withItemChanged } from '../../../../course/lecture/edits.ts';
import { newItem } from '../../../../course/lecture/lecture.ts';
import { DECK_LIMITS } from '../../../../course/lecture/pages.ts';
import { divideText, joinText } from '../../../../course/lecture/question-edits.ts';
import { writeLecture } from '../../../../course/lecture/write.ts';
import { limits } from '../../../../course/lesson/limits.ts';
import { imageEdit } from '../../../editor/image-files.ts';
import { newId } from '../../../../app/own-lessons/own-lessons.ts';
import { imageOf, jpegOf } from '../decks/picture.ts';
import type { LectureDraft } from './draft.ts';

/** An image in a slide's text is never larger than this on a 4K projector. */
const LARGEST = { width: 2400, height: 1500 };

/** Scales down a photo that is too large for the text. A file that cannot be decoded is reported later. */
async function withinLimit(file: File): Promise<File> {
  if (file.size <= limits.imageBytes || file.size > DECK_LIMITS.bytes) return file;
  const scaled = await imageOf(file)
    .then((image) => jpegOf(image, LARGEST, 0.8))
    .catch(() => undefined);
  return scaled ? new File([scaled], file.name, { type: scaled.type }) : file;
}

/** Inserts the images at a position in the text without its questions, and returns the errors. */
export async function addImages(
  { store, edit }: LectureDraft,
  id: string,
  at: number,
  files: readonly File[],
): Promise<readonly string[]> {
  // A random label keeps apart the images that two tabs add at the same time.
  const { references, definitions, errors } = await imageEdit(
    writeLecture(store.getState().lecture),
    await Promise.all(files.map(withinLimit)),
    `image-${newId().slice(-4)}`,
  );
  const added = [...definitions.matchAll(/^\[(.+?)\]: (.+)$/gm)].map(
    ([, label, url]) => [label!.toLowerCase(), url!] as const,
  );
  if (added.length > 0)
    edit((old) => {
      const { prose: before, blocks } = divideText(
        old.items.find((item) => item.id === id) ?? newItem('slide'),
      );
      const prose =
        references === ''
          ? before
          : [before.slice(0, at).trimEnd(), references, before.slice(at).trimStart()]
              .filter(Boolean)
              .join('\n\n');
      return withItemChanged(
        { ...old, definitions: { ...old.definitions, ...Object.fromEntries(added) } },
        id,
        { text: joinText({ prose, blocks }) },
      );
    });
  return errors;
}
