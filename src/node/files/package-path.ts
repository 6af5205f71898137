/** Locates a file of the Parley package, from the sources and from the bundle in lib/. */
import { createRequire } from 'node:module';
import { dirname, join } from './paths.ts';

export const packagePath = (path: string): string =>
  join(dirname(createRequire(import.meta.url).resolve('parley/package.json')), path);
