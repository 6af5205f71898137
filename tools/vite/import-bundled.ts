/** Loads a module with its imports as one bundle, which takes a fifth of the time of Vite's module runner. */
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { resolve } from '../../src/node/files/paths.ts';

/** Each call reads the sources again. */
export async function importBundled<Module>(entry: string): Promise<Module> {
  // From here the bundle finds the packages.
  const outfile = resolve(`node_modules/.cache/parley/${randomUUID()}.mjs`);
  await build({
    entryPoints: [entry],
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    logLevel: 'silent',
    plugins: [
      {
        name: 'own-addresses',
        // Tools find their data relative to their own file.
        setup: (bundler) =>
          bundler.onLoad({ filter: /[/\\]tools[/\\].*\.ts$/ }, ({ path }) => ({
            loader: 'ts',
            contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', () =>
              JSON.stringify(pathToFileURL(path).href),
            ),
          })),
      },
    ],
  });
  try {
    return (await import(/* @vite-ignore */ pathToFileURL(outfile).href)) as Module;
  } finally {
    rmSync(outfile, { force: true });
  }
}
