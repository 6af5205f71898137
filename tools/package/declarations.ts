/** Writes the package's type declarations. */
import { execFileSync } from 'node:child_process';
import { program } from '../programs.mjs';

/** The entry point is `api/index.d.ts` in `folder`. */
export function writeDeclarations(folder: string): void {
  execFileSync(...program('tsc', '--project', 'tools/package/tsconfig.types.json', '--outDir', folder), {
    stdio: 'inherit',
  });
}
