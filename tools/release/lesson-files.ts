/** A release's lessons and ready-made lectures, with their images, from which later versions play its edition. */
import { lessonText } from '../../src/cli/lesson-file.ts';
import { filesBelow, join } from '../../src/node/files/paths.ts';

/** The paths of the lessons in a checkout, from `lessons/` on. */
export const lessonPaths = (folder: string): readonly string[] =>
  filesBelow(join(folder, 'lessons'))
    .map((name) => `lessons/${name}`)
    .filter((path) => /^lessons\/[^./]+\/[^./]+\.md$/.test(path))
    .sort();

/** The text of each path. */
export const lessonFiles = (folder: string): Readonly<Record<string, string>> =>
  Object.fromEntries(lessonPaths(folder).map((path) => [path, lessonText(join(folder, path))]));

/** The text of each id. */
export const readyMadeLectureFiles = (folder: string): Readonly<Record<string, string>> =>
  Object.fromEntries(
    filesBelow(join(folder, 'lectures'))
      .filter((name) => name.endsWith('.md'))
      .map((name) => [name.replace(/\.md$/, ''), lessonText(join(folder, 'lectures', name))]),
  );
