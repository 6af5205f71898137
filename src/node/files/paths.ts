/**
 * File paths with forward slashes on every system. Windows accepts them, and Vite, esbuild, git, URLs and zip files use nothing
 * else, so a path from here can be compared and matched as text. A lint rule keeps `node:path` out of all other modules.
 */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

// These add no separator.
export { basename, delimiter, dirname, extname } from 'node:path';

/** For a path from the user, a watcher or a bundler. Except on Windows, a backslash is part of a name, and stays. */
export const withSlashes = (native: string): string => native.replaceAll(path.sep, '/');

export const join = (...parts: readonly string[]): string => withSlashes(path.join(...parts));

export const resolve = (...parts: readonly string[]): string => withSlashes(path.resolve(...parts));

/** The result is absolute if the two are on different drives. */
export const relative = (from: string, to: string): string => withSlashes(path.relative(from, to));

export const pathOfUrl = (url: string | URL): string => withSlashes(fileURLToPath(url));

/** The files at any depth, relative to the folder. They are sorted, because each file system has its own order. */
export const filesBelow = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .sort();
