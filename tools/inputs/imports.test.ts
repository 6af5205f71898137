import { expect, it } from 'vitest';
import { basename } from '../../src/node/files/paths.ts';
import { folderWith } from '../testing/command-line.ts';
import { importedFiles } from './imports.ts';

it('follows every kind of import that runs, also around a cycle', () => {
  const folder = folderWith({
    'entry.ts': `import { a } from './index.ts'; import type { B } from './types.ts'; import 'node:fs';`,
    'index.ts': `export * from './rules.ts'; export const a = () => import('./lazy.ts');`,
    'lazy.ts': `import text from './starter.txt?raw'; import { a } from './index.ts';`,
    'rules.ts': '',
    'starter.txt': '',
    'types.ts': '',
  });
  const files = importedFiles(`${folder}/entry.ts`);
  expect(
    files
      .map((file) => basename(file))
      .sort()
      .join(' '),
  ).toBe('entry.ts index.ts lazy.ts package-lock.json rules.ts starter.txt');
});
