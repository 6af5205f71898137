import { expect, it } from 'vitest';
import { join, relative } from '../../node/files/paths.ts';
import { folderWith } from '../../../tools/testing/command-line.ts';
import { emptyProject, type Project, withLastWorking } from './project.ts';
import { filesExceptDrafts, isProtocolFile } from './sources.ts';
import { SETTINGS_FILE, SITE_MANIFEST, projectRootOf } from '../../node/files/folders.ts';

const projectOf = (ids: string[], ...broken: (string | undefined)[]): Project => ({
  ...emptyProject(),
  lectures: ids.map((id) => ({
    id,
    file: `${id}.md`,
    markdown: '',
    decks: [],
  })),
  errors: broken.map((file) => ({ ...(file && { file }), text: '', exitCode: 2 })),
});

it('keeps a broken file in its place, and drops a deleted one', () => {
  const idsAfter = (next: Project) =>
    withLastWorking(next, projectOf(['a', 'b', 'c', 'd'])).lectures.map(({ id }) => id);
  expect(idsAfter(projectOf(['a', 'c'], 'b.md'))).toEqual(['a', 'b', 'c']);
  expect(idsAfter(projectOf([], undefined))).toEqual(['a', 'b', 'c', 'd']);
});

it('lists files in natural order, without drafts, packages and built sites', () => {
  const names = [
    '10.md',
    '2.md',
    '_draft.md',
    '_old/a.md',
    'node_modules/a.md',
    'site/a.md',
    `site/${SITE_MANIFEST}`,
    'x/a_b.md',
  ];
  const folder = folderWith(Object.fromEntries(names.map((name) => [name, ''])));
  expect(filesExceptDrafts(folder).map((file) => relative(folder, file))).toEqual([
    '2.md',
    '10.md',
    join('x', 'a_b.md'),
  ]);
});

it('takes only scripts that define a protocol for protocols, and finds their project', () => {
  const protocol = "import { defineProtocol } from 'parley';\ndefineProtocol({});";
  const files = {
    'x/a.ts': protocol,
    'a.test.ts': protocol,
    'a.md': protocol,
    'b.ts': 'defineProtocol({});',
    [SETTINGS_FILE]: '{}',
  };
  const folder = folderWith(files);
  expect(Object.keys(files).filter((name) => isProtocolFile(join(folder, name)))).toEqual(['x/a.ts']);
  expect(projectRootOf(join(folder, 'x'))).toBe(folder);
});
