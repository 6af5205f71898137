/** Keeps the development server from watching what no page loads. Its first scan competes with the first page. */
import type { Plugin } from 'vite';
import { relative } from '../../src/node/files/paths.ts';

const UNUSED_FOLDERS = /^(bench|compat|docs|e2e|lib|records|dist(-\w+)?)(\/|$)/;
const TEST_FILES = /\.test\.tsx?$|\/(scenes|__snapshots__)$/;

/** `path` is relative to the project, with slashes. */
const isUnusedByPages = (path: string): boolean => UNUSED_FOLDERS.test(path) || TEST_FILES.test(path);

export const watchedFiles = (): Plugin => ({
  name: 'parley-watched-files',
  apply: ({ server }, { command, mode }) => command === 'serve' && mode !== 'test' && server?.watch !== null,
  config: ({ root = '.' }) => ({
    server: {
      watch: { ignored: (path: string) => isUnusedByPages(relative(root, path)) },
    },
  }),
});
