/** What `npm run build` leaves in dist-renderer/, so that `parley build` has to render only a user's own pages. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { StaticPage } from '../../../playback/links/static-page.ts';
import { InputError } from '../../../node/command.ts';
import { packagePath } from '../../../node/files/package-path.ts';

export const RENDERER_FOLDER = 'dist-renderer';

/** The content of pages.json. It includes the preview images, because drawing them would take most of a build. */
export interface RenderedPages<Page extends StaticPage> {
  readonly css: string;
  readonly pages: readonly Page[];
}

/** renderer.js exports a `Renderer`, and the fonts are those of the preview images. */
type StoredFile = 'pages.json' | 'renderer.js' | 'resvg.wasm' | 'latin.woff2' | 'latin-ext.woff2';

const pathOf = (name: StoredFile): string => packagePath(`${RENDERER_FOLDER}/${name}.br`);

/** The large window finds what the pages have in common. Unpacked, they would exceed the rest of the package. */
const params = { [constants.BROTLI_PARAM_QUALITY]: 5, [constants.BROTLI_PARAM_LGWIN]: 24 };

export const store = (name: StoredFile, content: string | Uint8Array): void =>
  writeFileSync(pathOf(name), brotliCompressSync(content, { params }));

export function stored(name: StoredFile): Buffer {
  if (!existsSync(pathOf(name)))
    throw new InputError(`${pathOf(name)} is missing; run npm run build in Parley’s folder`);
  return brotliDecompressSync(readFileSync(pathOf(name)));
}
