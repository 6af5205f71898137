/** Configures the site build, the single-file build and the unit tests. */
import { availableParallelism } from 'node:os';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { pathOfUrl } from './src/node/files/paths.ts';
import { STRIP_TYPES, V8_FLAGS } from './tools/programs.mjs';
import { INTEGRATION_TESTS } from './tools/test/integration-tests.ts';
import { SIMULATOR_MODULES } from './tools/test/native-modules.ts';
import { DomLastSequencer } from './tools/test/sequencer.ts';
import { characterMaps } from './tools/vite/character-maps.ts';
import { chunks } from './tools/vite/chunks.ts';
import { contentSecurityPolicy } from './tools/vite/csp.ts';
import { editions } from './tools/vite/editions.ts';
import { lessons } from './tools/vite/lessons.ts';
import { notices } from './tools/vite/notices.ts';
import { offline } from './tools/vite/offline.ts';
import { jpeg2000Decoder, usedPartsOfPdfLib } from './tools/vite/pdf-js.ts';
import { prebundled } from './tools/vite/prebundled.ts';
import { preloadLessons } from './tools/vite/preload.ts';
import { quickJsForBrowsers } from './tools/vite/quickjs.ts';
import { reactWrites } from './tools/vite/react-writes.ts';
import { sharedWorkers } from './tools/vite/shared-workers.ts';
import { singleFile } from './tools/vite/single-file.ts';
import { watchedFiles } from './tools/vite/watched-files.ts';

const isTier = process.env.PARLEY_TIER !== undefined;

export default defineConfig(({ mode }) => ({
  // Relative addresses, so that dist/ works from any folder of any server.
  base: './',
  plugins: [
    react(),
    reactWrites(),
    mode === 'single'
      ? [...singleFile()]
      : [contentSecurityPolicy(), sharedWorkers(), chunks(), preloadLessons(), offline()],
    lessons(),
    editions(),
    notices(),
    characterMaps(),
    prebundled(),
    watchedFiles(),
    usedPartsOfPdfLib(),
    quickJsForBrowsers(),
    // The development server applies these plugins to workers too.
    jpeg2000Decoder(),
  ],
  worker: { format: 'es', plugins: () => [jpeg2000Decoder()] },
  resolve: {
    alias: {
      // Its browser build needs `document`, but lessons are parsed in a worker.
      'decode-named-character-reference': pathOfUrl(
        new URL('node_modules/decode-named-character-reference/index.js', import.meta.url),
      ),
    },
  },
  build: {
    // The minimum versions in docs/reference/browsers.md. Newer syntax is rewritten for them, in CSS too.
    target: ['es2022', 'chrome120', 'firefox128', 'safari16.4', 'ios16.4'],
    // Fonts (and all other assets) stay files: the CSP then needs no data: scripts or styles, and pages cache well.
    assetsInlineLimit: 0,
    // In kB. The few large chunks load on demand, and size-limit guards what a lesson needs.
    chunkSizeWarningLimit: 1300,
    reportCompressedSize: false,
    // size-limit reads the manifest to map modules to chunks.
    manifest: true,
    // A browser without module preloading only loads chunks a little later.
    modulePreload: { polyfill: false },
  },
  preview: { port: 4173, strictPort: true },
  // Unit tests use the production builds of packages.
  ssr: { resolve: { conditions: ['module', 'node'] } },
  test: {
    environment: 'node',
    alias: {
      'vitest-environment-dom': pathOfUrl(new URL('tools/testing/dom-environment.ts', import.meta.url)),
    },
    sequence: { sequencer: DomLastSequencer },
    projects: [
      {
        extends: true,
        test: { name: 'unit', include: ['{src,tools}/**/*.test.{ts,tsx}'], exclude: [...INTEGRATION_TESTS] },
      },
      { extends: true, test: { name: 'integration', include: [...INTEGRATION_TESTS], testTimeout: 600_000 } },
    ],
    setupFiles: ['tools/test/globals.setup.ts'],
    maxWorkers: availableParallelism(),
    // Sharing modules between test files is faster. Tests must not leave state in them.
    isolate: false,
    unstubGlobals: true,
    execArgv: [...V8_FLAGS, ...(isTier ? [STRIP_TYPES] : [])],
    server: { deps: { external: isTier ? [SIMULATOR_MODULES] : [] } },
    // `npx vitest scenes` plays a scene again as soon as it is saved.
    watchTriggerPatterns: [
      { pattern: /\/scenes\/[^/]+\.txt$/, testsToRun: () => 'src/protocols/scenes.test.ts' },
    ],
    // Generous, because other stages share the cores.
    testTimeout: 300_000,
    tags: [
      { name: 'slow', description: 'Neither `npm test` nor CI runs it.', timeout: 600_000 },
      { name: 'search', description: '`npm run test:slow -- --searches` runs the slow tests of this file.' },
    ],
    expect: { poll: { timeout: 60_000 } },
    hookTimeout: 300_000,
  },
}));
