/** The last step of `npm run build`: adds the static pages to dist/, and fills dist-renderer/ for `parley build`. */
import { fork } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join } from '../../src/node/files/paths.ts';
import { PAGE_FILES } from '../../src/cli/package-files.ts';
import type { FinishedPage } from '../../src/cli/site/pages/render.ts';
import { pageFiles } from '../../src/cli/site/pages/site-pages.ts';
import { RENDERER_FOLDER, store } from '../../src/cli/site/pages/stored.ts';
import { SERVICE_WORKER } from '../../src/cli/site/precache.ts';
import { bundleRenderer } from './bundle.ts';
import type { Share } from './render.process.ts';

/** Each process warms up on its own, so more would gain little. */
const MOST_PROCESSES = 4;

const renderInProcess = (share: Share): Promise<readonly FinishedPage[]> =>
  new Promise((resolve, reject) => {
    const child = fork(new URL('render.process.ts', import.meta.url));
    child.on('message', (pages: readonly FinishedPage[]) => {
      resolve(pages);
      child.disconnect();
    });
    child.on('exit', () => reject(new Error('the pages could not be rendered')));
    child.send(share);
  });

/** tools/build.ts has checked it. */
const baseUrl: string | undefined = process.argv[2];
const { code, css } = await bundleRenderer();
rmSync(RENDERER_FOLDER, { recursive: true, force: true });
mkdirSync(RENDERER_FOLDER);
store('renderer.js', code);
store('resvg.wasm', readFileSync('node_modules/@resvg/resvg-wasm/index_bg.wasm'));
for (const subset of ['latin', 'latin-ext'] as const)
  store(
    `${subset}.woff2`,
    readFileSync(
      `node_modules/@fontsource-variable/source-serif-4/files/source-serif-4-${subset}-wght-normal.woff2`,
    ),
  );

const parts = Math.min(availableParallelism(), MOST_PROCESSES);
const shares = await Promise.all(
  Array.from({ length: parts }, (_, part) => renderInProcess({ part, parts, css })),
);
const pages = shares.flat().sort((a, b) => (a.path < b.path ? -1 : 1));
store('pages.json', JSON.stringify({ css, pages }));

for (const name of PAGE_FILES) rmSync(join('dist', name), { recursive: true, force: true });
const site = new Map(['index.html', SERVICE_WORKER].map((name) => [name, readFileSync(join('dist', name))]));
for (const [name, content] of pageFiles(site, { css, pages }, baseUrl)) {
  mkdirSync(dirname(join('dist', name)), { recursive: true });
  writeFileSync(join('dist', name), content);
}
console.log(
  `wrote ${pages.length} pages to dist${baseUrl === undefined ? '; link previews and a sitemap need --base-url' : ''}`,
);
