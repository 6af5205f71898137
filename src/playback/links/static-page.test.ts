import { expect, it } from 'vitest';
import { rootOf } from './static-page.ts';

it('leads from a page’s folder to the root of the site', () => {
  expect(['', 'glossary/', 'lessons/raft-log/'].map(rootOf)).toEqual(['./', '../', '../../']);
});
