/** Writes files into a folder without replacing or deleting anything that Parley did not write. */
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import * as v from 'valibot';
import { dirname, join } from '../../node/files/paths.ts';
import { revisionOf } from './precache.ts';
import { InputError } from '../../node/command.ts';
import type { Files } from '../package-files.ts';
import { SITE_MANIFEST } from '../../node/files/folders.ts';

/** Content hashes by path. No segment starts with a dot, so a path cannot leave the folder. */
const Manifest = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(v.pipe(v.string(), v.regex(/^([\w-]+\/)*[\w-][\w.-]*$/)), v.pipe(v.string(), v.hexadecimal())),
);

/** The file's content hash, `absent`, or `blocked` if a link or the wrong type of entry is in the way. */
function statusOf(folder: string, name: string): string {
  const segments = name.split('/');
  for (let depth = 1; depth <= segments.length; depth++) {
    const stats = lstatSync(join(folder, ...segments.slice(0, depth)), { throwIfNoEntry: false });
    if (!stats) return 'absent';
    if (!(depth === segments.length ? stats.isFile() : stats.isDirectory())) return 'blocked';
  }
  return revisionOf(readFileSync(join(folder, name)));
}

/** Writes nothing unless every target is absent, identical, or still has the hash in `replaceable`. */
export function writeFiles(
  folder: string,
  files: Files,
  replaceable: Readonly<Record<string, string>> = {},
): void {
  const [first, ...others] = [...files]
    .filter(
      ([name, content]) =>
        !['absent', revisionOf(content), replaceable[name]].includes(statusOf(folder, name)),
    )
    .map(([name]) => join(folder, name));
  if (first !== undefined)
    throw new InputError(
      `nothing was written, because it would overwrite ${first}${others.length > 0 ? ` and ${others.length} more` : ''}; move what is there, or choose another folder`,
    );
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}

function readManifest(folder: string): Readonly<Record<string, string>> {
  const path = join(folder, SITE_MANIFEST);
  const status = statusOf(folder, SITE_MANIFEST);
  if (status === 'absent') return {};
  const result = v.safeParse(Manifest, status === 'blocked' ? '' : readFileSync(path, 'utf8'));
  if (!result.success) throw new InputError(`${path} is damaged; build into an empty folder`);
  return result.output;
}

/** Writes a site, and removes the unmodified files of the previous build that it no longer needs. */
export function writeSite(folder: string, site: Files): void {
  const previous = readManifest(folder);
  writeFiles(folder, site, previous);
  for (const [name, hash] of Object.entries(previous))
    if (!site.has(name) && statusOf(folder, name) === hash) rmSync(join(folder, name));
  const hashes = Object.fromEntries([...site].map(([name, content]) => [name, revisionOf(content)]));
  writeFileSync(join(folder, SITE_MANIFEST), `${JSON.stringify(hashes, undefined, 2)}\n`);
}
