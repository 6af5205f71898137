/** Turns a file into the text of a lesson. The editor and the command line both open files through it. */
import { type Decoded, decodeText } from './decode.ts';
import { extractImages } from './image-data.ts';
import { megabytes, limits } from '../limits.ts';
import { normalizeText } from '../parser/typography.ts';

/** The parts of a browser `File` that are needed. */
export interface LessonFile {
  readonly name: string;
  readonly size: number;
  readonly arrayBuffer: () => Promise<ArrayBuffer>;
}

/** Whether a text begins with front matter or a step, as no page, script or log does. */
export const startsLikeLesson = (text: string): boolean =>
  /^(--- *\n|(# .*\n\s*)?## )/.test(normalizeText(text.slice(0, 2000)).trimStart());

/** Reads a Markdown file or an exported HTML page, whose lesson `extract` finds. An oversized file is not read at all. Never rejects. */
export async function readLessonFile(
  file: LessonFile,
  extract: (page: string) => string | undefined,
  noun = 'lesson',
): Promise<Decoded> {
  const { name, size } = file;
  const isPage = /\.html?$/i.test(name);
  const limit = isPage ? limits.pageBytes : limits.fileBytes;
  if (size > limit)
    return {
      ok: false,
      why: `${name} is ${megabytes(size)}, and the limit is ${megabytes(limit)}. Check that it is the right file, or split the ${noun}.`,
    };
  const buffer = await file.arrayBuffer().catch(() => undefined);
  if (!buffer)
    return {
      ok: false,
      why: `${name} could not be read. Check that it is a file and that you have permission to open it.`,
    };
  const decoded = decodeText(new Uint8Array(buffer), name);
  if (!decoded.ok) return decoded;
  const text = isPage && !startsLikeLesson(decoded.text) ? extract(decoded.text) : decoded.text;
  if (text === undefined)
    return {
      ok: false,
      why: `There is no ${noun} in ${name}. Only HTML files that Parley exported have one.`,
    };
  const { length } = extractImages(normalizeText(text)).text;
  if (length > limits.characters)
    return {
      ok: false,
      why: `${name} has ${length} characters of text, and the limit is ${limits.characters}. Split it into several ${noun}s.`,
    };
  if (!/[#＃]|---|===/.test(text))
    return {
      ok: false,
      why: `${name} is not a ${noun}: it has no headings. Start each step with ## and a title.`,
    };
  return { ...decoded, text: normalizeText(text) };
}
