/** Reads the built site and the course's lists from the Parley package. */
import { existsSync, readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import type { LessonOutline } from '../stored/editions/step-outline.ts';
import { filesBelow, join } from '../node/files/paths.ts';
import { withoutClassServer } from './site/class-page.ts';
import { withoutHomeText } from './site/pages/documents.ts';
import { SERVICE_WORKER, withPrecached } from './site/precache.ts';
import { JOIN_PAGE } from '../playback/links/class-addresses.ts';
import { packagePath } from '../node/files/package-path.ts';

/** File contents by relative path, with forward slashes. */
export type Files = ReadonlyMap<string, string | Buffer>;

const readJson = (path: string): unknown => JSON.parse(readFileSync(packagePath(path), 'utf8'));

export const builtInLessonIds = (): readonly string[] => readJson('lib/lesson-ids.json') as string[];

/** The steps and times of the built-in lessons, by id. */
export const builtInLessons = (): ReadonlyMap<string, () => LessonOutline> =>
  new Map(
    (readJson('lib/lesson-steps.json') as [string, LessonOutline][]).map(([id, lesson]) => [
      id,
      () => lesson,
    ]),
  );

/** Reads a folder of the package, except hidden files and the entries in `except`. */
export function readPackageFolder(path: string, except: readonly string[] = []): Files {
  const root = packagePath(path);
  return new Map(
    filesBelow(root)
      .filter((name) => !name.startsWith('.') && !except.includes(name.split('/')[0]!))
      .map((name) => [name, readFileSync(join(root, name))]),
  );
}

/** The single-file app repeats the whole site, so the package holds it only in compressed form. */
export const SINGLE_FILE = { built: 'dist/parley.html', packed: 'lib/parley.html.br' };
export const EXERCISE_CLIENT = { built: 'lib/exercise-client.js', packed: 'lib/exercise-client.js.br' };

export const exerciseClient = (): string =>
  String(brotliDecompressSync(readFileSync(packagePath(EXERCISE_CLIENT.packed))));

/** What the static pages add to a site. */
export const PAGE_FILES = ['learn', 'glossary', 'protocols', 'preview.png', 'sitemap.xml'];

/** The app, without the static pages or a class server. */
export function prebuiltSite(): Files {
  const site = new Map(readPackageFolder('dist', [...PAGE_FILES, JOIN_PAGE]));
  const page = withoutClassServer(withoutHomeText(String(site.get('index.html'))));
  site.set('index.html', page);
  site.set(SERVICE_WORKER, withPrecached(String(site.get(SERVICE_WORKER)), new Map([['index.html', page]])));
  if (!site.has('parley.html') && existsSync(packagePath(SINGLE_FILE.packed)))
    site.set('parley.html', brotliDecompressSync(readFileSync(packagePath(SINGLE_FILE.packed))));
  return site;
}
