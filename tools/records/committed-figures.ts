/** Reads the figure records of a commit, and draws the figures that they describe. */
import { basename } from '../../src/node/files/paths.ts';
import { messageOf } from '../../src/engine/words.ts';
import { git } from '../pictures/git.ts';
import { bundleRecorderAt, loadRecorder } from './bundle.ts';
import { FIGURES, recordPath } from './record-files.ts';
import type { Recorder } from './recorder.ts';

export interface StyledFigure {
  readonly markup: string;
  readonly css: string;
}

/** The text of each record, by id. */
export const committedRecords = (commit: string): ReadonlyMap<string, string> =>
  new Map(
    git('ls-tree', '--name-only', commit, `${FIGURES}/`)
      .split('\n')
      .filter((path) => path.endsWith('.txt'))
      .map((path) => [basename(path, '.txt'), git('show', `${commit}:${path}`)]),
  );

const versions = new Map<string, { readonly recorder: Recorder; readonly css: string } | undefined>();

async function figuresAt(
  commit: string,
  id: string,
): Promise<readonly (readonly [hash: string, StyledFigure])[]> {
  try {
    if (!versions.has(commit)) {
      // A commit that cannot be bundled is tried only once.
      versions.set(commit, undefined);
      const { code, css } = bundleRecorderAt(commit);
      versions.set(commit, { recorder: loadRecorder(code), css });
    }
    const version = versions.get(commit);
    if (!version) return [];
    return (await version.recorder.figures(id)).map(({ hash, markup }) => [
      hash,
      { markup, css: version.css },
    ]);
  } catch (error) {
    console.warn(`${commit.slice(0, 8)} cannot draw ${id}: ${messageOf(error)}`);
    return [];
  }
}

/** By hash. Code may have been committed without its records, so this also tries the commits that wrote them. */
export async function committedFigures(
  commit: string,
  id: string,
  hashes: readonly string[],
): Promise<ReadonlyMap<string, StyledFigure>> {
  const found = new Map<string, StyledFigure>();
  const lastChange = (path: string): string => git('log', '-1', '--format=%H', commit, '--', path);
  for (const candidate of new Set([lastChange(FIGURES), commit, lastChange(recordPath(FIGURES, id))])) {
    if (hashes.every((hash) => found.has(hash))) break;
    for (const [hash, figure] of await figuresAt(candidate, id)) found.set(hash, figure);
  }
  return found;
}
