/** Opens a lesson on disk together with the image files that it refers to. */
// The long searches give it only bundled lessons.
import { readFileSync, statSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from '../node/files/paths.ts';
import { textEnclosed } from '../playback/links/embedded-source.ts';
import { type Decoded, decodeText } from '../course/lesson/files/decode.ts';
import { type LessonFile, readLessonFile, startsLikeLesson } from '../course/lesson/files/file.ts';
import { filePathOf, imageDefinition, unattachedImages } from '../course/lesson/files/image-data.ts';
import { type CheckedImage, imageFromBytes, oversizedImage } from '../course/lesson/files/image.ts';
import { limits } from '../course/lesson/limits.ts';
import { writeIds } from '../course/lesson/ids/write-ids.ts';
import { restoreLessonFile } from '../stored/lessons/restore-lesson.ts';

/** The text of the lesson in a file, with its images embedded. */
export async function openLesson(file: string): Promise<Decoded> {
  const read = await readText(file);
  return read.ok ? { ...read, ...embedImages(read.text, file) } : read;
}

/** Whether a file is a lesson or a lecture in Markdown, whatever its name suggests. */
export async function holdsLesson(file: string): Promise<boolean> {
  const read = statSync(file, { throwIfNoEntry: false })?.isFile() ? await readText(file) : undefined;
  if (!read?.ok) return false;
  if (startsLikeLesson(read.text)) return true;
  // The log of a failed Go build has a heading and text too.
  const parsed = await restoreLessonFile(read.text);
  return parsed.ok && parsed.lesson.steps.some(({ blocks }) => blocks.some(({ kind }) => kind !== 'prose'));
}

/** Writes every id into a lesson file, which is saved as UTF-8. Returns the reason if it was refused. */
export async function addIdsToFile(file: string): Promise<string | undefined> {
  if (/\.html?$/i.test(file)) return 'Ids can only be added to a Markdown file. Open this one in the editor.';
  const read = await readText(file);
  if (!read.ok) return read.why;
  // Rewriting would make a wrong guess about the encoding permanent.
  if (read.warning !== undefined) return 'Save the file as UTF-8 before adding ids.';
  const result = await writeIds(read.text, async (text) => {
    const whole = embedImages(text, file);
    const parsed = whole.ok ? await restoreLessonFile(whole.text) : undefined;
    return parsed?.ok ? parsed.lesson : undefined;
  });
  if (!result.ok) return result.why;
  if (result.text === read.text) return undefined;
  const newline = (await readFile(file)).includes('\r') ? '\r\n' : '\n';
  return writeFile(file, result.text.replaceAll('\n', newline)).then(
    () => undefined,
    () => 'The file could not be written. Check its permissions.',
  );
}

export const fileOnDisk = (file: string): LessonFile => ({
  name: relative('.', file),
  size: statSync(file, { throwIfNoEntry: false })?.size ?? 0,
  arrayBuffer: async () => new Uint8Array(await readFile(file)).buffer,
});

const readText = (file: string): Promise<Decoded> => readLessonFile(fileOnDisk(file), textEnclosed);

/** Reads a lesson of the course synchronously, for the build. Throws if the file cannot be used. */
export function lessonText(file: string): string {
  const decoded = decodeText(readFileSync(file), relative('.', file));
  const read = decoded.ok ? embedImages(decoded.text, file) : decoded;
  if (!read.ok) throw new Error(read.why);
  return read.text;
}

/** Appends the images that exist next to `file`. The parser reports those that are missing. */
export function embedImages(
  markdown: string,
  file: string,
  find = (path: string): CheckedImage | undefined => imageAt(join(dirname(file), filePathOf(path))),
): Decoded {
  let text = markdown;
  for (const path of unattachedImages(markdown)) {
    const image = find(path);
    if (!image) continue;
    const line = markdown.slice(0, markdown.indexOf(path)).split('\n').length;
    if (!image.ok)
      return {
        ok: false,
        why: `${relative('.', file)}:${line}:1  "${path}" ${image.why}   hint: ${image.hint}`,
      };
    text += imageDefinition(path, image.src);
    if (text.length > limits.fileBytes) break;
  }
  return { ok: true, text };
}

function imageAt(path: string): CheckedImage | undefined {
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return undefined;
    return stats.size > limits.imageBytes ? oversizedImage : imageFromBytes(readFileSync(path));
  } catch {
    return undefined;
  }
}
