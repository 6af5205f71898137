/**
 * Tells the development server which packages to bundle. Vite would find them by compiling every module of the app, and the
 * first page would wait for that.
 */
import type { Plugin } from 'vite';
import { shippedSource } from './bundled-packages.ts';

/** Large packages that consist of ES modules, which the browser can load as they are if a page needs them. */
const UNBUNDLED = /^(pdfjs-dist|mediabunny|temml|@codemirror|@lezer|@jitl)(\/|$)/;

const PACKAGE_IMPORT =
  /^import (?!type )[^;]*?'((?:@[\w-]+\/)?\w[\w./-]*)';$|\bimport\('((?:@[\w-]+\/)?\w[\w./-]*)'\)/gm;

/** The packages, with their subpaths, that the code for browsers imports. */
function packagesToBundle(root: string): readonly string[] {
  const source = shippedSource(root, (file) => !/^node\/|prerender|renderer\.ts$|\.css$/.test(file));
  const names = [...source.matchAll(PACKAGE_IMPORT)].map(([, name, lazyName]) => name ?? lazyName!);
  return [...new Set(names)].filter((name) => !UNBUNDLED.test(name)).sort();
}

export const prebundled = (): Plugin => ({
  name: 'parley-prebundled',
  apply: (_, { command, mode, isPreview }) => command === 'serve' && mode !== 'test' && !isPreview,
  config: ({ root = '.' }) => ({ optimizeDeps: { noDiscovery: true, include: [...packagesToBundle(root)] } }),
});
