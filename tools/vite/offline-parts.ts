/** Divides a build's files into the parts that are stored for offline use, by following their imports. */

import type { OfflinePart } from '../../src/app/shell/service-worker/parts.ts';
import type { BuiltFile } from './built-files.ts';
import { EDITION_MODULES } from './editions.ts';
import { reachable } from './module-graph.ts';

type Entries = Readonly<Partial<Record<OfflinePart, readonly string[]>>>;

/**
 * The modules, imported on demand, at which a part begins. The course is all that the page reaches without passing one.
 * `src/site/offline-parts.ts` says which pages store a part.
 */
const ENTRIES: Entries = {
  teaching: [
    'src/features/teach/overview/TeachPage.tsx',
    'src/features/teach/assign/AssignPage.tsx',
    // The player of lectures belongs to the course, because it plays the demonstrations too.
    'src/features/teach/lectures/builder/BuilderPage.tsx',
    'src/features/teach/lectures/decks/pdf.ts',
    'src/features/teach/lectures/decks/pdf-resource-urls.ts',
    // An update stores them before it takes over, so that a saved lecture finds its edition offline.
    ...EDITION_MODULES,
  ],
  editor: ['src/features/editor/WritePage.tsx', 'src/features/teach/lectures/source/SourcePage.tsx'],
  build: [
    'src/features/build/BuildPage.tsx',
    'src/features/build/OwnProtocol.tsx',
    'src/features/recorder/RecordingPage.tsx',
  ],
};

/** The parts that need each file. A file of the course belongs to no other part. */
export function partsOfFiles(
  files: readonly BuiltFile[],
  entries = ENTRIES,
): ReadonlyMap<string, readonly OfflinePart[]> {
  const named = new Map(files.map((file) => [file.name, file]));
  const chunkOf = (module: string): string => {
    const chunk = files.find(({ modules }) => modules.includes(module));
    if (!chunk)
      throw new Error(`The build has no ${module}. Correct its name in tools/vite/offline-parts.ts.`);
    return chunk.name;
  };
  const borders = new Set(Object.values(entries).flat().map(chunkOf));
  const next = (name: string): readonly string[] => {
    const { needs, mayLoad } = named.get(name)!;
    return [...needs, ...mayLoad.filter((other) => !borders.has(other))].filter((other) => named.has(other));
  };
  const course = reachable(['index.html'], next);
  const parts = new Map([...course].map((name): [string, OfflinePart[]] => [name, ['course']]));
  for (const [part, modules] of Object.entries(entries) as [OfflinePart, readonly string[]][]) {
    const captured = modules.find((module) => course.has(chunkOf(module)));
    if (captured)
      throw new Error(`A first visit would store ${captured}. Outside its part, load it with import().`);
    for (const name of reachable(modules.map(chunkOf), next))
      if (!course.has(name)) parts.set(name, [...(parts.get(name) ?? []), part]);
  }
  const stray = files.find(({ name }) => !parts.has(name));
  if (stray) throw new Error(`Nothing leads to ${stray.name}, so it would be missing offline.`);
  return parts;
}
