/** Turns the paths after `npm run test:slow --` into the tests to run. */
import { existsSync } from 'node:fs';
import { relative } from '../../src/node/files/paths.ts';
import { filesAt } from '../inputs/hash.ts';

export interface Selection {
  /** Files and folders, as filters for Vitest. */
  readonly unit: readonly string[];
  /** The same for Playwright. */
  readonly browser: readonly string[];
  /** The topics or files, below `lessons/`, whose layout is tested; empty for all. */
  readonly lessons: readonly string[];
}

export const LAYOUT_SPEC = 'e2e/layout.spec.ts';

const isLesson = (path: string): boolean => /^lessons(\/[^.]*(\.md)?)?$/.test(path);
const hasTests = (path: string): boolean =>
  /^(src|tools|e2e)(\/|$)/.test(path) && filesAt(path).some((file) => /\.(test|spec)\.tsx?$/.test(file));

/** Throws a message for the user if a path selects nothing. */
export function selectByPath(args: readonly string[]): Selection {
  if (args.some((arg) => arg.startsWith('-')))
    throw new Error('Usage: npm run test:slow -- [--sample | --searches | PATH…]');
  const paths = args.map((arg) => relative('.', arg));
  const unknown = paths.find((path) => !existsSync(path) || !(isLesson(path) || hasTests(path)));
  if (unknown !== undefined)
    throw new Error(
      `${unknown} is neither a lesson nor a test. Name a file or folder such as lessons/raft, src/stored or e2e/lab.spec.ts.`,
    );
  const lessons = paths.filter(isLesson).map((path) => path.slice('lessons/'.length));
  return {
    unit: paths.filter((path) => /^(src|tools)/.test(path)),
    browser: [
      ...(lessons.length > 0 ? [LAYOUT_SPEC] : []),
      ...paths.filter((path) => path.startsWith('e2e')),
    ],
    lessons,
  };
}
