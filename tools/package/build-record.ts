/** Remembers what a build read and wrote. */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from '../../src/node/files/paths.ts';
import { hashOf } from '../inputs/hash.ts';

export interface BuildTarget {
  /** Files and folders. */
  readonly inputs: readonly string[];
  readonly outputs: readonly string[];
  /** The file that describes the last complete build. */
  readonly record: string;
}

export const SITE: BuildTarget = {
  // Not the whole checkout, where lecturers also keep their own files.
  inputs: [
    'src',
    'docs/reference/accessibility.md',
    'lessons',
    'lectures',
    'compat',
    'examples',
    'public',
    'tools',
    'index.html',
    'LICENSE',
    'package.json',
    'package-lock.json',
    'node_modules/.package-lock.json',
    'tsconfig.json',
    'vite.config.ts',
  ],
  outputs: ['dist', 'dist-renderer'],
  record: 'node_modules/.cache/parley/site-build',
};

export const COMMAND: BuildTarget = {
  inputs: [...SITE.inputs, ...SITE.outputs],
  outputs: ['lib'],
  record: 'node_modules/.cache/parley/command-build',
};

/** Call it before a build, so that an edit during the build counts as a change. Call its result after success. */
export function startRecord(
  { inputs, outputs, record }: BuildTarget,
  options: readonly string[] = [],
): () => void {
  rmSync(record, { force: true });
  const read = hashOf(inputs);
  return () => {
    mkdirSync(dirname(record), { recursive: true });
    writeFileSync(record, JSON.stringify([read, hashOf(outputs), ...options]));
  };
}

/** Whether the outputs are those of a complete build from the present inputs, without options. */
export const isUpToDate = ({ inputs, outputs, record }: BuildTarget): boolean =>
  existsSync(record) && readFileSync(record, 'utf8') === JSON.stringify([hashOf(inputs), hashOf(outputs)]);
