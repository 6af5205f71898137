/** Runs the bundled renderer, and turns its previews into PNG files. */
import { compileFunction } from 'node:vm';
import { createRequire } from 'node:module';
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import type { Renderer, StaticPage } from '../../../playback/links/static-page.ts';
import { indexedPng } from './png.ts';
import { stored } from './stored.ts';

/** A page with its preview as a PNG file, in base64. */
export type FinishedPage = StaticPage & { readonly png: string };

/** Each renderer has a course and a registry of protocols of its own. */
export function loadRenderer(): Renderer {
  const exports = {} as { readonly renderer: Renderer };
  const run = compileFunction(String(stored('renderer.js')), ['exports', 'require'], {
    filename: 'parley-renderer',
  });
  Reflect.apply(run, undefined, [exports, createRequire(import.meta.url)]);
  return exports.renderer;
}

let rasterizer: Promise<void> | undefined;

/** `css` defines the tokens. Their first values are those of the light theme. */
export async function withImages(
  pages: readonly StaticPage[],
  css: string,
): Promise<readonly FinishedPage[]> {
  await (rasterizer ??= initWasm(stored('resvg.wasm')));
  const [latin, extended] = [stored('latin.woff2'), stored('latin-ext.woff2')];
  const colors = new Map(
    [...css.matchAll(/(--[\w-]+):\s*(#\w+)/g)].reverse().map(([, name, color]) => [name, color]),
  );
  return pages.map((page) => {
    const svg = page.preview.replace(
      /="var\((--[\w-]+)\)"/g,
      (_, name: string) => `="${colors.get(name) ?? 'gray'}"`,
    );
    // Fonts are unpacked for every image, so the second is given only where it is needed.
    const fontBuffers = /[\u0100-\u1fff]/.test(svg) ? [latin, extended] : [latin];
    const drawing = new Resvg(svg, { font: { fontBuffers } });
    const image = drawing.render();
    const png = indexedPng(image.pixels, image.width, image.height).toString('base64');
    image.free();
    drawing.free();
    return { ...page, png };
  });
}
