/** Bundles a renderer, such as that of the static pages, for Node.js, with the style sheet of all that it can draw. */
import react from '@vitejs/plugin-react';
import { build, type Rolldown } from 'vite';
import { editions } from '../vite/editions.ts';
import { lessons } from '../vite/lessons.ts';

/** Without a script, no element says which theme applies, so the dark theme's rules also follow the system. */
const withSystemTheme = (css: string): string =>
  css.replace(
    /(?<=^|[{}])[^{}]*:root\[data-theme=night\][^{}]*\{[^{}]*\}/g,
    (rule) =>
      `${rule}@media screen and (prefers-color-scheme:dark){${rule.replaceAll('[data-theme=night]', ':not([data-theme])')}}`,
  );

export interface RendererBundle {
  /** A CommonJS module. */
  readonly code: string;
  /** It belongs in a folder beside `assets`. */
  readonly css: string;
  readonly fonts: readonly Rolldown.OutputAsset[];
}

export async function bundleRenderer({
  entry = 'src/site/renderer.ts',
  minify = true,
} = {}): Promise<RendererBundle> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [react(), lessons(), editions()],
    define: { 'process.env.NODE_ENV': '"production"' },
    ssr: { noExternal: true },
    build: {
      ssr: entry,
      ssrEmitAssets: true,
      write: false,
      minify,
      cssCodeSplit: false,
      // The fonts then get the same names as in the site's assets, which the pages share.
      assetsInlineLimit: 0,
      rolldownOptions: { output: { format: 'cjs', codeSplitting: false } },
    },
  })) as Rolldown.RolldownOutput;
  const assets = output.filter((file) => file.type === 'asset');
  const sheet = assets.find((file) => file.fileName.endsWith('.css'));
  if (!sheet) throw new Error('the renderer came out without a style sheet');
  return {
    code: output[0].code,
    css: withSystemTheme(String(sheet.source)).replaceAll('url(/', 'url(../'),
    fonts: assets.filter((file) => file.fileName.endsWith('.woff2')),
  };
}
