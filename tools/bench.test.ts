/** No tier runs the benchmarks, so this finds what would keep one from starting. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { importedFiles } from './inputs/imports.ts';

it.each(readdirSync('bench').filter((name) => name.endsWith('.bench.ts')))(
  '%s imports no style sheet, which Node.js cannot load',
  { tags: 'slow' },
  (name) => {
    expect(importedFiles(`bench/${name}`).filter((file) => file.endsWith('.css'))).toEqual([]);
  },
);
