/** Builds the service worker, with the list of files that it precaches. */
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build, type Plugin } from 'vite';
import { revisionOf, SERVICE_WORKER, withPrecached } from '../../src/node/cli/site/precache.ts';

const SOURCE = 'src/app/shell/service-worker/worker.ts';

/** A site without a class server never loads the code for voting by phone. `withVoting` adds it to the list. */
const CLASS_CODE = /\/src\/(app\/teach\/class|playback\/voting)\/|\/socket\.io-/;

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
    async generateBundle(_, bundle) {
      const built = Object.values(bundle)
        .filter(({ fileName }) => !fileName.startsWith('.vite/'))
        .filter((file) => file.type !== 'chunk' || !file.moduleIds.some((id) => CLASS_CODE.test(id)))
        .map((file) => ({
          url: file.fileName,
          // Asset names already contain a content hash.
          revision: file.fileName.startsWith('assets/')
            ? null
            : revisionOf(file.type === 'chunk' ? file.code : file.source),
        }));
      const publicFiles = readdirSync(publicDir, { recursive: true, encoding: 'utf8', withFileTypes: true })
        .filter((entry) => entry.isFile() && !entry.parentPath.includes('samples'))
        .map((entry) => {
          const file = join(entry.parentPath, entry.name);
          return { url: file.slice(publicDir.length + 1), revision: revisionOf(readFileSync(file)) };
        });
      const code = await worker(resolve(root, SOURCE));
      const files = JSON.stringify([...built, ...publicFiles].sort((a, b) => (a.url < b.url ? -1 : 1)));
      this.emitFile({
        type: 'asset',
        fileName: SERVICE_WORKER,
        source: `self.parleyFiles=${files};\n${code}`,
      });
    },
  };
}

/** Adds a file from a later build to the precache list of the site in `outDir`, if there is one. */
export function addToPrecache(outDir: string, url: string): void {
  const path = join(outDir, SERVICE_WORKER);
  if (!existsSync(path)) return;
  const added = new Map([[url, readFileSync(join(outDir, url))]]);
  writeFileSync(path, withPrecached(readFileSync(path, 'utf8'), added));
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
