/** Writes the package's type declarations. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from '../../src/node/files/paths.ts';
import { program } from '../programs.mjs';

const OLD_NAMES = 'engine/old-name-types.d.ts';

/** The entry point is `api/index.d.ts` in `folder`. */
export function writeDeclarations(folder: string): void {
  execFileSync(...program('tsc', '--project', 'tools/package/tsconfig.types.json', '--outDir', folder), {
    stdio: 'inherit',
  });
  copyFileSync(join('src', OLD_NAMES), join(folder, OLD_NAMES));
  const entry = join(folder, 'api/index.d.ts');
  writeFileSync(entry, `/// <reference path="../${OLD_NAMES}" />\n${readFileSync(entry, 'utf8')}`);
}
