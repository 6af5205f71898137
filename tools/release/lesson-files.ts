/** A release's lesson files, which show that the lesson language stays compatible. */
import { readFileSync } from 'node:fs';
import { filesBelow, join } from '../../src/node/files/paths.ts';

/** The paths of the lessons in a checkout, from `lessons/` on. */
export const lessonPaths = (folder: string): readonly string[] =>
  filesBelow(join(folder, 'lessons'))
    .map((name) => `lessons/${name}`)
    .filter((path) => /^lessons\/[^./]+\/[^./]+\.md$/.test(path))
    .sort();

/** The text of each path. */
export const lessonFiles = (folder: string): Readonly<Record<string, string>> =>
  Object.fromEntries(lessonPaths(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
