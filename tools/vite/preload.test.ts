import { existsSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { relative } from '../../src/node/files/paths.ts';
import { protocols } from '../../src/protocols/index.ts';
import { importsOfLoaders } from './loader-table.ts';
import { preloadScript, startingModules } from './preload.ts';

it('finds what each loader waits for, also through another constant', () => {
  const source = `
    const Ring = fetched(async () => (await import('./ring.tsx')).View);
    export const table: Loaders = {
      ring: Ring.fetch,
      async 'ticket-office'() {
        void import('./panel.tsx');
        await Promise.all([import('./office.tsx'), table.ring()]);
      },
    };`;
  expect(Object.fromEntries(importsOfLoaders(source, 'table'))).toEqual({
    ring: ['./ring.tsx'],
    'ticket-office': ['./office.tsx'],
  });
  expect(() => importsOfLoaders(source, 'renamed')).toThrow('no table of loaders called renamed');
});

it('finds the protocol and the picture of a lesson in the app’s tables', async () => {
  const modulesOf = startingModules();
  const { lesson, picture } = await lessons['raft-log-repair']!.load();
  expect(modulesOf({ lesson, picture: picture! }).map((file) => relative('.', file))).toEqual([
    'src/protocols/raft/raft.ts',
    'src/views/figures/network/logs/View.tsx',
  ]);
  for (const protocol of Object.keys(protocols))
    expect(modulesOf({ lesson: { ...lesson, protocol } }).map(existsSync)).toEqual([true]);
  expect(() => modulesOf({ lesson: { ...lesson, protocol: 'unknown' } })).toThrow('nothing for unknown');
});

function linksAt(hash: string, linked = 'nothing'): readonly object[] {
  const links: object[] = [];
  const document = {
    currentScript: { src: 'https://example.org/course/assets/preload.js' },
    querySelector: (selector: string) => selector.includes(linked),
    createElement: () => ({}),
    head: { append: (link: object) => links.push({ ...link }) },
  };
  const script = preloadScript(new Map(Object.entries({ one: ['a.js', 'b.css'], 'one-more': ['c.js'] })));
  runInNewContext(script, { document, location: { hash }, URL });
  return links;
}

it('asks for the files of the lesson in the address, beside the script', () => {
  expect(linksAt('#/lesson/one/step?stop=last')).toEqual([
    { rel: 'modulepreload', crossOrigin: '', href: 'https://example.org/course/assets/a.js' },
    { rel: 'preload', as: 'style', crossOrigin: '', href: 'https://example.org/course/assets/b.css' },
  ]);
  expect(linksAt('#/lesson/one-more')).toHaveLength(1);
  expect(linksAt('#/lesson/one', 'b.css')).toHaveLength(1);
});

it.each(['', '#/lab/one', '#/lesson/own-1', '#/lesson/constructor'])('asks for nothing at "%s"', (hash) => {
  expect(linksAt(hash)).toEqual([]);
});
