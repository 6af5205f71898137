/** Lists the bundled lessons on disk. */
import { filesBelow } from '../../src/node/files/paths.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';
import { parseLesson } from '../../src/course/lesson/parser/parse.ts';
import { lessonText } from '../../src/cli/lesson-file.ts';
import { allProtocols } from '../../src/protocols/index.ts';
import { checkedLesson } from './check-cache.ts';

/** A bundled lesson, as the site has it. Parsing is slow, so it is deferred until `read` is called. */
export interface LessonOnFile {
  readonly file: string;
  readonly id: string;
  readonly protocol: string;
  readonly read: () => Lesson;
}

const sources = filesBelow('lessons')
  .filter((name) => /^[^/]+\/[^/.]+\.md$/.test(name) && !name.endsWith('README.md'))
  .map((name) => {
    const text = lessonText(`lessons/${name}`);
    return { file: `lessons/${name}`, text, checked: checkedLesson(text) };
  });

/** Only the parser needs them. */
const loaded = sources.every(({ checked }) => checked) ? [] : Object.values(await allProtocols());

function parsed(file: string, text: string): Lesson {
  const result = parseLesson(text, { loaded });
  if (!result.ok) throw new Error(`${file} cannot be read: npm run lesson says why`);
  return result.lesson;
}

const lessons = sources.map(({ file, text, checked }): LessonOnFile => {
  const field = (key: string): string => new RegExp(`^${key}: (.+)$`, 'm').exec(text)?.[1] ?? '';
  let lesson = checked;
  return { file, id: field('id'), protocol: field('protocol'), read: () => (lesson ??= parsed(file, text)) };
});

/** The lessons of the course. Test files share them. */
export const lessonsOnFile = (): readonly LessonOnFile[] => lessons;
