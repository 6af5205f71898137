/**
 * Builds the app as one HTML file that runs from disk, with its script, styles, fonts and icon inlined. The
 * editor inserts a lesson at `<!--lesson-->`.
 */
import { readFileSync } from 'node:fs';
import type { Plugin, UserConfig } from 'vite';
import { resolve } from '../../src/node/files/paths.ts';
import { PDF_READER } from '../../src/playback/links/embedded-source.ts';
import { policyOfSingleFile } from './csp.ts';
import { addToPrecache } from './offline.ts';
import { pdfReaderScript, withoutPdfReader } from './pdf-js.ts';

const NAME = 'parley.html';

/** A size in bytes that no asset reaches. */
const UNLIMITED = 100_000_000;

const settings: UserConfig = {
  build: {
    copyPublicDir: false,
    manifest: false,
    modulePreload: false,
    cssCodeSplit: false,
    assetsInlineLimit: UNLIMITED,
    chunkSizeWarningLimit: UNLIMITED,
    rolldownOptions: { output: { codeSplitting: false } },
  },
  worker: { format: 'iife', rolldownOptions: { output: { codeSplitting: false } } },
};

export const singleFile = (): readonly Plugin[] => [inlineWorkers(), withoutPdfReader(), onePage()];

const inlineWorkers = (): Plugin => ({
  name: 'parley-inline-workers',
  apply: 'build',
  enforce: 'pre',
  // A single file cannot open a room, and this worker would bring another copy of every protocol.
  load: (id) => (id.includes('/judge.worker.ts?') ? 'export default undefined;' : undefined),
  resolveId(source, importer) {
    return source.endsWith('?worker')
      ? this.resolve(`${source}&inline`, importer, { skipSelf: true })
      : undefined;
  },
});

function onePage(): Plugin {
  let icon = '';
  let root = '';
  return {
    name: 'parley-single-file',
    apply: 'build',
    enforce: 'post',
    config: () => settings,
    configResolved(config) {
      const { publicDir } = config;
      ({ root } = config);
      icon = `data:image/svg+xml;base64,${readFileSync(resolve(publicDir, 'favicon.svg')).toString('base64')}`;
    },
    // The site exports a lesson by copying this file, so it needs the file offline too.
    writeBundle({ dir }) {
      if (dir !== undefined) addToPrecache(dir, NAME, 'export');
    },
    async generateBundle(_, bundle) {
      const parts = Object.values(bundle);
      const page = parts.find(({ fileName }) => fileName === 'index.html');
      const scripts = parts.filter((part) => part.type === 'chunk');
      const styles = parts.filter(({ fileName }) => fileName.endsWith('.css'));
      const [script] = scripts;
      if (page?.type !== 'asset' || !script || scripts.length > 1 || styles.length > 1)
        return this.error(
          `one page, one script and one style sheet were expected, not ${parts.length} files`,
        );
      const [sheet] = styles;
      const html = inlined(
        String(page.source),
        escapeScript(script.code),
        escapeScript(await pdfReaderScript(root, [inlineWorkers()])),
        sheet?.type === 'asset' ? String(sheet.source).trim() : '',
        icon,
      );
      for (const { fileName } of parts) Reflect.deleteProperty(bundle, fileName);
      this.emitFile({ type: 'asset', fileName: NAME, source: html });
    },
  };
}

/**
 * Escapes sequences that would end a script element or start an HTML comment, and clears Vite's unused
 * preload markers.
 */
const escapeScript = (code: string): string =>
  code
    .trim()
    .replace(/<(?=\/script|!--)/gi, '\\x3C')
    .replaceAll('__VITE_PRELOAD__', 'void 0');

function inlined(page: string, script: string, pdfReader: string, style: string, icon: string): string {
  const policy = `<meta http-equiv="Content-Security-Policy" content="${policyOfSingleFile([script, pdfReader], style)}">`;
  const [head = '', body = ''] = page
    // Remove external scripts, links and the site's policy.
    .replace(
      /\s*<(?:script\b[^>]*>\s*<\/script|link\b[^>]*|meta http-equiv="Content-Security-Policy"[^>]*)>/g,
      '',
    )
    .split('</head>');
  const link = `<link rel="icon" type="image/svg+xml" href="${icon}">`;
  // Concatenated, because `replace` would expand a `$&` in the script.
  return [
    head.replace('<head>', `<head>\n    ${policy}`).trimEnd(),
    `\n    <!--lesson-->\n    ${link}\n    <style>${style}</style>\n  </head>`,
    body.replace(/<\/body>[\s\S]*$/, '').trimEnd(),
    `\n    <script type="text/plain" id="${PDF_READER}">${pdfReader}</script>`,
    `\n    <script type="module">${script}</script>\n  </body>\n</html>\n`,
  ].join('');
}
