/**
 * File paths with forward slashes on every system. Windows accepts them, and Vite, esbuild, git, URLs and zip files use nothing
 * else, so a path from here can be compared and matched as text. A lint rule keeps `node:path` out of all other modules.
 */
import { readdirSync } from 'node:fs';
import path, { type PlatformPath } from 'node:path';
import { fileURLToPath } from 'node:url';

// These add no separator.
export { basename, delimiter, dirname, extname } from 'node:path';

interface SlashedPaths {
  /** For a path from the user, a watcher or a bundler. Except on Windows, a backslash is part of a name, and stays. */
  readonly withSlashes: (native: string) => string;
  /** For a path in the grading table, which programs read as the system writes it. */
  readonly native: (slashed: string) => string;
  readonly join: (...parts: readonly string[]) => string;
  readonly resolve: (...parts: readonly string[]) => string;
  /** The result is absolute if the two are on different drives. */
  readonly relative: (from: string, to: string) => string;
}

export function slashedPaths(system: PlatformPath): SlashedPaths {
  const withSlashes = (native: string): string => native.replaceAll(system.sep, '/');
  return {
    withSlashes,
    native: (slashed) => slashed.replaceAll('/', system.sep),
    join: (...parts) => withSlashes(system.join(...parts)),
    resolve: (...parts) => withSlashes(system.resolve(...parts)),
    relative: (from, to) => withSlashes(system.relative(from, to)),
  };
}

export const { withSlashes, native, join, resolve, relative } = slashedPaths(path);

export const pathOfUrl = (url: string | URL): string => withSlashes(fileURLToPath(url));

/** The files at any depth, relative to the folder. They are sorted, because each file system has its own order. */
export const filesBelow = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .sort();
