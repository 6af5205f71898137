/** Lists the files of a user's folder, and finds the project around it. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from './paths.ts';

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

export const isScript = (file: string): boolean => /\.m?[jt]s$/i.test(file);

/** The nearest enclosing folder that has a parley.json. */
export function projectRootOf(place: string): string | undefined {
  const path = resolve(place);
  if (existsSync(join(path, SETTINGS_FILE))) return path;
  return dirname(path) === path ? undefined : projectRootOf(dirname(path));
}
