/** The unit tests and lessons that a change may break. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from '../../src/node/files/paths.ts';
import { filesAt } from '../inputs/hash.ts';
import { type Changes, inTurn } from './changes.ts';

export const textOf = (file: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : '');

/** The modules whose code a file imports. */
export const importsOf = (file: string): readonly string[] =>
  [...textOf(file).matchAll(/^import (?!type )[^;]*?'(\.[^']+)';$/gm)].map(([, path]) =>
    join(dirname(file), path!),
  );

export const unitTestFiles = (): readonly string[] =>
  ['src', 'tools'].flatMap(filesAt).filter((file) => /\.test\.tsx?$/.test(file));

/** Tests read these files without importing them. The second pattern finds such a test by its path or its text. */
const READERS: readonly (readonly [changed: RegExp, reader: RegExp])[] = [
  [/^(lessons|lectures)\//, /^tools\/(course|demos)\/|'virtual:|-on-file\.ts|test-support\.ts/],
  [/\/scenes\/[^/]+\.txt$/, /^src\/protocols\/.*scenes/],
  [/^compat\/|^src\/stored\/.*\.(json|txt)$/, /^src\/stored\/|release\/fixture|errata/],
  [/^(?!lessons|lectures).*\.md$/, /docs\/|README|CHANGELOG/],
  [/\.css$/, /\.css\b/],
  [/^(examples|\.github|\.ci)\//, /examples\/|\.github\/|\.ci\//],
  [/^package(-lock)?\.json$/, /package(-lock)?\.json/],
];

/** The arguments of `vitest related`, which adds every test that imports one of them, however indirectly. */
export function unitInputs({ files }: Changes): readonly string[] {
  const readers = READERS.filter(([changed]) => files.some((file) => changed.test(file)));
  const reading = unitTestFiles().filter((test) =>
    readers.some(([, reader]) => reader.test(test) || reader.test(textOf(test))),
  );
  const modules = files.filter((file) => /\.(tsx?|[cm]js|ya?ml)$/.test(file) && existsSync(file));
  return [...new Set([...modules, ...reading])];
}

/** Files with slow tests: up to half that changed or import a changed module, and the others in turn. */
export function slowUnitTests({ files, turn }: Changes, count: number): readonly string[] {
  const slow = unitTestFiles().filter((test) =>
    /(@module-tag |tags: \[?')slow|testRandomRuns\(/.test(textOf(test)),
  );
  const near = slow.filter((test) => [test, ...importsOf(test)].some((file) => files.includes(file)));
  const chosen = inTurn(near, count / 2, turn);
  return [...new Set([...chosen, ...inTurn(slow, count - chosen.length, turn)])];
}

const lessonFiles = (): readonly string[] =>
  filesAt('lessons').filter((file) => /^lessons\/[^/]+\/(?!README)[^/.]+\.md$/.test(file));

const idOf = (lesson: string): string => /^id: (.+)$/m.exec(textOf(lesson))?.[1] ?? '';

/** The lessons whose file or whose record of figures has changed, the most recent first. */
export function changedLessons({ files }: Changes): readonly string[] {
  const sources = new Map(
    lessonFiles().flatMap((lesson) => [
      [lesson, lesson],
      [`records/figures/${idOf(lesson)}.txt`, lesson],
    ]),
  );
  return [...new Set(files.flatMap((file) => sources.get(file) ?? []))];
}

/** The lessons that the home page leads to. Between them they have the rows, the cards and a scenery. */
const MOST_SEEN = ['five-servers', 'generals-camp', 'paxos-four-phases', 'raft-log-repair'];

export const mostSeenLessons = (): readonly string[] =>
  lessonFiles().filter((lesson) => MOST_SEEN.includes(idOf(lesson)));

/** The most seen lessons, up to `changed` that have changed, and about `rotating` others. */
export function sampledLessons(changes: Changes, changed: number, rotating: number): readonly string[] {
  const fixed = mostSeenLessons();
  const others = (lessons: readonly string[]): readonly string[] =>
    lessons.filter((lesson) => !fixed.includes(lesson));
  return [
    ...new Set([
      ...fixed,
      ...inTurn(others(changedLessons(changes)), changed, changes.turn),
      ...inTurn(others(lessonFiles()), rotating, changes.turn),
    ]),
  ];
}
