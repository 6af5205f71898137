/**
 * Keeps, in node_modules, the parsed form of each bundled lesson that passed its checks, so that builds and tests need
 * not parse or check it again. An entry is valid until the lesson or the simulator changes.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { deserialize, serialize } from 'node:v8';
import { filesBelow, join, pathOfUrl } from '../../src/node/files/paths.ts';
import type { Lesson } from '../../src/course/lesson/lesson.ts';

const root = join(pathOfUrl(import.meta.url), '../../..');
const cache = join(root, 'node_modules/.cache/parley-lessons');

const hashOf = (texts: readonly string[]): string => {
  const hash = createHash('sha256');
  for (const text of texts) hash.update(`${text.length}\n${text}`);
  return hash.digest('hex').slice(0, 32);
};

/** A hash, taken at startup, of the code that the checks depend on. */
const codeHash = hashOf(
  [
    'package-lock.json',
    'lessons/syllabus.txt',
    ...[
      'engine',
      'protocols',
      'simulator/timeline',
      'simulator/drivers',
      'course/encoding',
      'course/lesson',
    ].flatMap(sourcesIn),
  ]
    .sort()
    .flatMap((file) => [file, readFileSync(join(root, file), 'utf8')]),
);

function sourcesIn(layer: string): readonly string[] {
  return filesBelow(join(root, 'src', layer))
    .filter((name) => name.endsWith('.ts') && !name.endsWith('.test.ts'))
    .map((name) => join('src', layer, name));
}

/** What a lesson has passed. The glossary and the search index need only its syntax to be right. */
type Checks = 'all' | 'syntax';

const entryOf = (text: string, checks: Checks): string => join(cache, codeHash, hashOf([text, checks]));

/** The lesson with this text, if it has already passed. */
export function checkedLesson(text: string, checks: Checks = 'all'): Lesson | undefined {
  try {
    return deserialize(readFileSync(entryOf(text, checks))) as Lesson;
  } catch {
    return undefined;
  }
}

/** Records a pass, and discards entries for other versions of the code. */
export function keepChecked(text: string, lesson: Lesson, checks: Checks = 'all'): void {
  const entry = entryOf(text, checks);
  try {
    if (!existsSync(join(cache, codeHash))) rmSync(cache, { recursive: true, force: true });
    mkdirSync(join(cache, codeHash), { recursive: true });
    writeFileSync(`${entry}.${process.pid}`, serialize(lesson));
    renameSync(`${entry}.${process.pid}`, entry);
  } catch {
    // Another checkout sharing node_modules cleared the cache. The lesson will just be checked again.
  }
}
