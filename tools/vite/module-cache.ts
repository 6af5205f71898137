/** Keeps the compiled course on disk, so that the site, the single file, the static pages and the tests share it. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from '../../src/node/files/paths.ts';
import { hashOf } from '../inputs/hash.ts';

/** Returns the stored code of a module, or else generates it. A failure is never stored. */
export type ModuleCache = (id: string, generate: () => Promise<string>) => Promise<string>;

export const noCache: ModuleCache = (_, generate) => generate();

/** `root` holds the modules of one version of the inputs, which are files and folders. */
export function openModuleCache(root: string, inputs: readonly string[]): ModuleCache {
  const folder = join(root, hashOf(inputs));
  return async (id, generate) => {
    const file = join(folder, createHash('sha1').update(id).digest('hex'));
    if (existsSync(file)) return readFileSync(file, 'utf8');
    const code = await generate();
    try {
      if (!existsSync(folder)) rmSync(root, { recursive: true, force: true });
      mkdirSync(folder, { recursive: true });
      // Another build must not read half a file.
      writeFileSync(`${file}.${process.pid}`, code);
      renameSync(`${file}.${process.pid}`, file);
    } catch {
      // The folder is read-only, or another build has cleared it. The module will just be generated again.
    }
    return code;
  };
}
