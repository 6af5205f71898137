/** Reads other revisions of the project. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from '../../src/node/files/paths.ts';

export const git = (...args: readonly string[]): string =>
  execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' }).trim();

export function commitOf(revision: string): string {
  try {
    return git('rev-parse', '--verify', `${revision}^{commit}`);
  } catch (cause) {
    throw new Error(`Git knows no revision "${revision}".`, { cause });
  }
}

/** Calls `work` with a temporary copy of a commit, which shares this checkout's packages. */
export function inCheckout(commit: string, work: (folder: string) => unknown): void {
  const folder = mkdtempSync(join(tmpdir(), 'parley-checkout-'));
  // Unlike a worktree, a separate index leaves nothing in the repository if the process is interrupted.
  const env = { ...process.env, GIT_INDEX_FILE: join(folder, '.index') };
  try {
    execFileSync('git', ['read-tree', commit], { env });
    execFileSync('git', ['checkout-index', '--all', `--prefix=${folder}/`], { env });
    symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
    work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
