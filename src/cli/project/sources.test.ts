import { expect, it } from 'vitest';
import { join, relative } from '../../node/files/paths.ts';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { isLessonFile, protocolFilesAround, requireFolder } from './sources.ts';
import { SITE_MANIFEST, filesIn } from '../../node/files/folders.ts';

it('lists files in natural order, without hidden ones, packages and built sites', () => {
  const folder = folderWith(
    Object.fromEntries(
      ['10.md', '2.md', 'a/b.md', '.git/c', 'node_modules/d', 'site/e', `site/${SITE_MANIFEST}`].map(
        (name) => [name, ''],
      ),
    ),
  );
  expect(filesIn(folder).map((file) => relative(folder, file))).toEqual(['2.md', '10.md', join('a', 'b.md')]);
  expect(() => requireFolder(join(folder, '2.md'))).toThrow('is a file');
  expect(() => requireFolder(join(folder, 'b'))).toThrow('there is no folder');
  expect(['a.md', 'my-license.md', 'a/README.md', 'LICENSE.md', 'a.txt'].map(isLessonFile)).toEqual([
    true,
    true,
    false,
    false,
    false,
  ]);
});

it('finds the protocols of the enclosing project, but no drafts, tests or other scripts', () => {
  const protocol = "import { defineProtocol } from 'parley';\ndefineProtocol({});";
  const folder = folderWith({
    'parley.json': '{}',
    'in/a.md': protocol,
    'b.mjs': protocol,
    '_c.ts': protocol,
    'b.test.ts': protocol,
    'd.ts': 'defineProtocol({});',
    'e.ts': "import { set } from 'parley';",
  });
  expect(protocolFilesAround(join(folder, 'in'))).toEqual([join(folder, 'b.mjs')]);
});
