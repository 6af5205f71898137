/** The browser worker for the checker benchmark. */
import type { BreadthFirst } from '../src/features/checker/logic/exhaustive/breadth-first.ts';
import { beginSearch, searchAll, type SpaceName } from './spaces.ts';

/** Retains the last search, so that its memory can be measured. */
const held: BreadthFirst[] = [];

addEventListener('message', ({ data }: MessageEvent<SpaceName>) => {
  held[0] = beginSearch(data);
  postMessage(searchAll(held[0]));
});
