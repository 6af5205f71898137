/** CVE-2026-16633 needs pdf.js to run a file's scripts. Only its sandbox and its viewer can, so neither may be shipped. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { readPackageFolder } from '../src/cli/package-files.ts';

/** Names that survive minification. */
const SCRIPTING = 'nukeSandbox';
const READER = 'PasswordException';

test(
  'the built site, the single file and the command hold pdf.js without its scripting',
  { tag: '@ci' },
  () => {
    for (const module of ['build/pdf.sandbox.min.mjs', 'web/pdf_viewer.mjs'])
      expect(readFileSync(`node_modules/pdfjs-dist/legacy/${module}`).includes(SCRIPTING), module).toBe(true);

    const files = ['dist', 'lib'].flatMap((folder) =>
      [...readPackageFolder(folder)].map(([name, content]) => ({ name: `${folder}/${name}`, content })),
    );
    const containing = (text: string) =>
      files.filter(({ content }) => content.includes(text)).map(({ name }) => name);
    expect(containing(READER)).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^dist\/assets\//),
        'dist/parley.html',
        expect.stringMatching(/^lib\//),
      ]),
    );
    expect(containing(SCRIPTING)).toEqual([]);
  },
);
