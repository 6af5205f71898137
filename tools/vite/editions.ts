/** Provides the earlier editions of the course from `compat`: an index, and one compressed module for each volume of releases. */
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { parse } from 'yaml';
import { type EditionEntry, editionEntry } from '../../src/stored/editions/edition-entry.ts';
import type { Erratum } from '../../src/stored/editions/errata.ts';
import type { PositionalLesson } from '../../src/stored/ids/positional-ids.ts';
import { EARLIER_RELEASES, type EarlierRelease, UNVERSIONED } from '../../src/stored/editions/releases.ts';
import { type ReleasedCourse, volumeOf } from '../../src/stored/editions/volume.ts';
import type { Demo } from '../../src/course/lesson/course/demo.ts';
import type { Puzzle } from '../../src/course/lesson/course/puzzle.ts';
import { fixture, releasesWith } from '../release/fixture-files.ts';

const INDEX = 'virtual:editions';

/** Some hosts limit the number of a site's files. Three releases together are about half as large again as one. */
const RELEASES_PER_VOLUME = 3;

/** Counted from the oldest release, so that a new one changes only the last volume. */
const VOLUMES: readonly (readonly EarlierRelease[])[] = Array.from(
  { length: Math.ceil(EARLIER_RELEASES.length / RELEASES_PER_VOLUME) },
  (_, i) => EARLIER_RELEASES.toReversed().slice(i * RELEASES_PER_VOLUME, (i + 1) * RELEASES_PER_VOLUME),
);

/** The modules that hold the releases' texts. */
export const EDITION_MODULES = VOLUMES.map((_, i) => `\0${INDEX}/${i}`);

const fieldOf = (markdown: string, key: string): string =>
  String(parse(new RegExp(`^${key}: (.+)$`, 'm').exec(markdown)![1]!));

const scriptsOf = (name: string): readonly PositionalLesson[] => fixture(name, 'scripts');

function courseOf({ release, name }: EarlierRelease): ReleasedCourse {
  const optional = <T>(file: string): T | undefined =>
    releasesWith(file).includes(name) ? fixture<T>(name, file) : undefined;
  const texts = Object.values(fixture<Record<string, string>>(name, 'lesson-files'));
  return {
    lessons: Object.fromEntries(texts.map((text) => [fieldOf(text, 'id'), text])),
    lectures: optional<Record<string, string>>('lecture-files') ?? {},
    demos: optional<Demo[]>('built-demos') ?? [],
    puzzles: optional<Puzzle[]>('built-puzzles') ?? [],
    positions: (UNVERSIONED.includes(release) ? scriptsOf(name) : []).map(({ id, script, steps }) => ({
      id,
      script,
      steps: steps.map((step) => ({
        id: step.id,
        stops: step.stops.map((stop) => ({ id: stop.id, moment: stop.moment })),
        questions: step.questions,
      })),
    })),
    errata: parse(readFileSync('compat/errata.yaml', 'utf8')) as Erratum[],
  };
}

function indexCode(): string {
  const editions: Record<string, EditionEntry[]> = {};
  for (const { release, name, engine } of EARLIER_RELEASES) {
    const { lessons, demos } = courseOf({ release, name, engine });
    for (const { id, script, steps } of scriptsOf(name))
      (editions[id] ??= []).push({
        release,
        title: fieldOf(lessons[id]!, 'title'),
        script,
        steps: steps.map((step) => ({
          id: step.id,
          stops: step.stops.map((stop) => stop.id ?? ''),
          isGraded: step.questions.some(({ correct }) => correct.length > 0),
        })),
      });
    for (const { lesson } of demos) (editions[lesson.id] ??= []).push(editionEntry(lesson, release));
  }
  const loaders = VOLUMES.flatMap((volume, i) =>
    volume.map(({ release }) => `"${release}": () => import("${INDEX}/${i}")`),
  );
  return `export const editions = new Map(${JSON.stringify(Object.entries(editions))}), volumes = { ${loaders.join()} };`;
}

export const editions = (): Plugin => ({
  name: 'parley-editions',
  resolveId: (id) => (id.startsWith(INDEX) ? `\0${id}` : undefined),
  load: {
    filter: { id: new RegExp(INDEX) },
    handler(id) {
      const releases = VOLUMES[EDITION_MODULES.indexOf(id)];
      if (!releases) return indexCode();
      const volume = volumeOf(Object.fromEntries(releases.map((one) => [one.release, courseOf(one)])));
      // Compressed, because every exported page contains it.
      return `export default "${deflateRawSync(JSON.stringify(volume)).toString('base64')}";`;
    },
  },
});
