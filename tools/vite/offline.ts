/** Builds the service worker, with the list of files that it stores. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { build, type Plugin } from 'vite';
import { filesBelow, join, resolve } from '../../src/node/files/paths.ts';
import type { OfflinePart, SiteFile } from '../../src/app/shell/service-worker/parts.ts';
import { checksOf, revisionOf, SERVICE_WORKER, withPrecached } from '../../src/cli/site/precache.ts';
import { builtFiles, contentOf } from './built-files.ts';
import { partsOfFiles } from './offline-parts.ts';

const SOURCE = 'src/app/shell/service-worker/worker.ts';

/** A site without a class server never loads the code for voting by phone. `withVoting` adds it to the list. */
export const CLASS_CODE = /\/src\/features\/teach\/class\/|\/socket\.io-/;

export function offline(): Plugin {
  let publicDir = '';
  let root = '';
  return {
    name: 'parley-offline',
    apply: 'build',
    enforce: 'post',
    configResolved(config) {
      ({ publicDir, root } = config);
    },
    // After Vite has written the lists of chunks to preload, which count towards the first visit.
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        const parts = partsOfFiles(builtFiles(bundle, root));
        const built = [...parts].flatMap(([url, neededBy]) => {
          const file = bundle[url]!;
          if (file.type === 'chunk' && file.moduleIds.some((id) => CLASS_CODE.test(id))) return [];
          return { url, content: contentOf(file), parts: neededBy.includes('course') ? undefined : neededBy };
        });
        const publicFiles = filesBelow(publicDir).map((url) => ({
          url,
          content: readFileSync(join(publicDir, url)),
          parts: undefined,
        }));
        const all = [...built, ...publicFiles].sort((a, b) => (a.url < b.url ? -1 : 1));

        const files = JSON.stringify(
          all.map(({ url, content, parts: neededBy }): SiteFile => ({
            url,
            // Asset names already contain a content hash.
            revision: url.startsWith('assets/') ? null : revisionOf(content),
            ...checksOf(url, content),
            ...(neededBy && { parts: neededBy }),
          })),
        );
        const code = await worker(resolve(root, SOURCE));
        this.emitFile({
          type: 'asset',
          fileName: SERVICE_WORKER,
          source: `self.parleyFiles=${files};\n${code}`,
        });
      },
    },
  };
}

/** Adds a file from a later build to the precache list of the site in `outDir`, if there is one. */
export function addToPrecache(outDir: string, url: string, part: OfflinePart): void {
  const path = join(outDir, SERVICE_WORKER);
  if (!existsSync(path)) return;
  const added = new Map([[url, readFileSync(join(outDir, url))]]);
  writeFileSync(path, withPrecached(readFileSync(path, 'utf8'), added, [part]));
}

/** The worker as one classic script. */
async function worker(entry: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'silent',
    publicDir: false,
    define: { 'process.env.NODE_ENV': '"production"' },
    build: {
      write: false,
      target: 'es2022',
      rolldownOptions: { input: entry, output: { format: 'iife', codeSplitting: false } },
      modulePreload: false,
    },
  });
  const [result] = Array.isArray(built) ? built : [built];
  const chunk = result && 'output' in result ? result.output.find(({ type }) => type === 'chunk') : undefined;
  if (chunk?.type !== 'chunk') throw new Error('the service worker came out as nothing');
  return chunk.code;
}
