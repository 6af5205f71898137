/** Renders one share of the built-in pages, and sends them to the process that asked. */
import { once } from 'node:events';
import { loadRenderer, withImages } from '../../src/cli/site/pages/render.ts';

export interface Share {
  readonly part: number;
  readonly parts: number;
  readonly css: string;
}

const [{ part, parts, css }] = (await once(process, 'message')) as [Share];
process.send!(await withImages(await loadRenderer().builtInPages(part, parts), css));
