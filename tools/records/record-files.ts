/** Lists, checks and updates the files in `records`. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname } from '../../src/node/files/paths.ts';
import { messageOf } from '../../src/engine/words.ts';
import { mismatchOf } from './differences.ts';

export const FIGURES = 'records/figures';
export const DEMOS = 'records/demos';
export const LECTURES = 'records/lectures';
export const WHAT_IFS = 'records/what-ifs';

export interface RecordFile {
  readonly id: string;
  readonly path: string;
  /** Absent if the file should not exist. */
  readonly produce?: () => Promise<string>;
}

export const recordPath = (folder: string, id: string): string => `${folder}/${id}.txt`;

/** The files that a folder should have, followed by the others that it has. */
export function recordFiles(
  folder: string,
  ids: readonly string[],
  produce: (id: string) => Promise<string>,
): readonly RecordFile[] {
  const present = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => name.endsWith('.txt'));
  return [...new Set([...ids, ...present.map((name) => basename(name, '.txt'))])].map((id) => ({
    id,
    path: recordPath(folder, id),
    ...(ids.includes(id) && { produce: () => produce(id) }),
  }));
}

const textAt = (path: string): string | undefined =>
  existsSync(path) ? readFileSync(path, 'utf8') : undefined;

export interface RecordResult {
  readonly hasFailed: boolean;
  /** Absent if the record is up to date. */
  readonly report?: string;
}

/** A record that cannot be produced fails in either mode, and its file stays as it is. */
export async function processRecord(
  { id, path, produce }: RecordFile,
  mode: 'check' | 'update',
): Promise<RecordResult> {
  let text: string | undefined;
  try {
    text = await produce?.();
  } catch (error) {
    const { stack = '' } = ((error as Error).cause ?? error) as Error;
    const calls = stack.split('\n').slice(1, 5);
    return { hasFailed: true, report: [`✕ ${path}: ${messageOf(error)}`, ...calls].join('\n') };
  }
  const mismatch = mismatchOf(textAt(path), text);
  if (mismatch === undefined) return { hasFailed: false };
  if (mode === 'check')
    return {
      hasFailed: true,
      report: `✕ ${path} ${mismatch}\n    If that is intended, run \`npm run records -- ${id}\` and read the changes.`,
    };
  mkdirSync(dirname(path), { recursive: true });
  if (text === undefined) rmSync(path);
  else writeFileSync(path, text);
  return { hasFailed: false, report: `${text === undefined ? 'removed' : 'wrote'} ${path}` };
}
