/** Finds the lessons and protocols in a folder. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from '../../files/paths.ts';
import { InputError } from '../command.ts';
import { isExerciseFile } from '../exercise/exercise-file.ts';

export const SETTINGS_FILE = 'parley.json';

/** Lists what `parley build` wrote into a folder. */
export const SITE_MANIFEST = '.parley-site.json';

/** The files below a folder in natural order, except hidden ones, packages, built sites and linked folders. */
export function filesIn(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return existsSync(join(path, SITE_MANIFEST)) ? [] : filesIn(path);
      return statSync(path, { throwIfNoEntry: false })?.isFile() ? [path] : [];
    });
}

/** A draft is a file or folder whose name starts with `_`. */
export const filesExceptDrafts = (folder: string): readonly string[] =>
  filesIn(folder).filter((file) => !/(^|\/)_/.test(relative(folder, file)));

export const isLessonFile = (file: string): boolean =>
  file.endsWith('.md') && !/(README|^readme|^CHANGELOG|^CONTRIBUTING|^LICENSE)\.md$/.test(basename(file));

export const isScript = (file: string): boolean => /\.m?[jt]s$/i.test(file);

/** A protocol or an exercise's file. This is decided from the text, so that unrelated scripts are never run. */
export function isProtocolFile(file: string): boolean {
  if (!isScript(file) || /\.(test|spec|d)\.\w+$/.test(file)) return false;
  if (isExerciseFile(file)) return true;
  const text = readFileSync(file, 'utf8');
  return /from\s*['"]parley['"]/.test(text) && /\bdefineProtocol\s*[(<]/.test(text);
}

export function requireFolder(path: string): void {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats) throw new InputError(`there is no folder ${path}; create one with: parley init ${path}`);
  if (!stats.isDirectory()) throw new InputError(`${path} is a file; name the folder that contains it`);
}

/** The nearest enclosing folder that has a parley.json. */
export function projectRootOf(place: string): string | undefined {
  const path = resolve(place);
  if (existsSync(join(path, SETTINGS_FILE))) return path;
  return dirname(path) === path ? undefined : projectRootOf(dirname(path));
}

export function projectFilesAround(folder: string): readonly string[] {
  const root = projectRootOf(folder);
  return root === undefined ? [] : filesExceptDrafts(root);
}

export const protocolFilesAround = (folder: string): readonly string[] =>
  projectFilesAround(folder).filter(isProtocolFile);
