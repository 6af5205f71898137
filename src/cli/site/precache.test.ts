import { expect, it } from 'vitest';
import { withModulesOf } from './live.ts';
import { revisionOf, withPrecached } from './precache.ts';

it('adds and updates files in the service worker’s list, and leaves the rest alone', () => {
  const scriptWith = (...files: [string, string, string?][]) =>
    `self.parleyFiles=${JSON.stringify(files.map(([url, revision, hash]) => ({ url, revision, hash })))};\nrun();`;
  expect(
    withPrecached(
      scriptWith(['a', '1'], ['b', '2']),
      new Map([
        ['a', 'new'],
        ['$&', 'added'],
      ]),
    ),
  ).toBe(
    scriptWith(
      ['b', '2'],
      ['a', revisionOf('new'), revisionOf('new')],
      ['$&', revisionOf('added'), revisionOf('added')],
    ),
  );
  expect(revisionOf('new')).not.toBe(revisionOf('added'));
  expect(() => withPrecached('run();', new Map())).toThrow('no precache list');
});

it('keeps only the assets of the previous build while serving', () => {
  const previous = new Map([
    ['assets/old.js', ''],
    ['decks/gone.pdf', ''],
    ['index.html', 'old'],
  ]);
  expect([...withModulesOf(previous, new Map([['index.html', 'new']]))]).toEqual([
    ['assets/old.js', ''],
    ['index.html', 'new'],
  ]);
});
