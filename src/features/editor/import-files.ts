/** Imports lesson files into the editor, with the images that were selected along with them. */
import { readLessonFile } from '../../course/lesson/files/file.ts';
import { textEnclosed } from '../../playback/links/embedded-source.ts';
import { imageEdit, isImageFile, pathsFor } from './image-files.ts';
import { isArchiveName } from '../../course/lecture/archive.ts';
import { isLectureText } from '../../course/lecture/detect.ts';

/** An import navigates to a new page, which shows the warning. */
let lastImport: { readonly markdown: string; readonly warning: string } | undefined;

/** The warning about a lesson that was just imported; empty if there is none. */
export const importWarning = (markdown: string): string =>
  lastImport?.markdown === markdown ? lastImport.warning : '';

/** Calls `onLesson` or `onError` for each lesson file. */
export const importFiles = (
  files: readonly File[],
  onLesson: (markdown: string) => void,
  onError: (why: string) => void,
): Promise<void> =>
  readFiles(
    files,
    (text, name) =>
      isLectureText(text) ? onError(`${name} is a lecture. Import it on the Lectures page.`) : onLesson(text),
    onError,
    'lesson',
  );

/** Calls `onText` or `onError` for each file that is not an image. */
export async function readFiles(
  files: readonly File[],
  onText: (markdown: string, name: string) => void,
  onError: (why: string) => void,
  noun: 'lesson' | 'lecture',
): Promise<void> {
  const images = files.filter(isImageFile);
  if (images[0] && images.length === files.length)
    onError(
      `${images[0].name} is an image. Open a ${noun} first, or select the ${noun} and its images together.`,
    );
  for (const file of files.filter((other) => !isImageFile(other))) {
    if (isArchiveName(file.name)) {
      onError(
        `${file.name} is a ZIP archive. Unpack it, or import it on the Lectures page if it holds a lecture.`,
      );
      continue;
    }
    const read = await readLessonFile(file, textEnclosed, noun);
    if (!read.ok) {
      onError(read.why);
      continue;
    }
    const { definitions, errors } = await imageEdit(
      read.text,
      images.filter((image) => pathsFor(read.text, image).length > 0),
    );
    lastImport = {
      markdown: read.text + definitions,
      warning: [read.warning ?? '', ...errors].join(' ').trim(),
    };
    onText(lastImport.markdown, file.name);
  }
}
