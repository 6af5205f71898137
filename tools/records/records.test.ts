import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createElement, Suspense, useId } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { join } from '../../src/node/files/paths.ts';
import { resolveId } from '../course/resolve-id.ts';
import { abridged, differingLines } from './differences.ts';
import { figureChanges, writeFigures } from './figure-record.ts';
import { normalizedMarkup, stableSample } from './hash.ts';
import { completeMarkup } from './markup.ts';
import { processRecord, recordFiles } from './record-files.ts';

test('coordinates lose their last digits, and text keeps them', () => {
  expect(normalizedMarkup('<g d="0.0625 0.06249999999999999 -6.1e-17 -12.00000001 3.5">0.99999</g>')).toBe(
    '<g d="0.063 0.063 0 -12 3.5">0.99999</g>',
  );
});

test('generated ids are numbered in order, and still match their references', async () => {
  function Linked() {
    const id = useId();
    return createElement('a', { id, href: `#${id}` });
  }
  expect(
    await completeMarkup(createElement('p', null, null, createElement(Linked), createElement(Linked))),
  ).toBe('<p><a id="id0_" href="#id0_"></a><a id="id1_" href="#id1_"></a></p>');
});

test('a part that throws fails even inside a Suspense boundary', async () => {
  const Broken = (): never => {
    throw new Error('no such node');
  };
  await expect(
    completeMarkup(createElement('p', null, createElement(Suspense, null, createElement(Broken)))),
  ).rejects.toThrow('no such node');
});

test('a new stop replaces at most one of the sampled stops', () => {
  const stops = Array.from({ length: 20 }, (_, i) => `stop-${i}`);
  const sample = stableSample(stops, 6);
  const kept = stops.map(
    (stop) => stableSample([`new-${stop}`, ...stops], 6).filter((one) => sample.includes(one)).length,
  );
  expect(new Set(kept)).toEqual(new Set([5, 6]));
});

test('figures are matched by their stop, whatever its position', () => {
  const figures = (hashes: Record<string, string>) =>
    Object.entries(hashes).map(([stop, hash]) => ({ stop, hash, kind: '2×logs', markup: '' }));
  const record = writeFigures(figures({ same: 'a', changed: 'b', removed: 'c' }));
  const changes = figureChanges(record, figures({ added: 'd', same: 'a', changed: 'e' }));
  expect(changes.map(({ stop, before, after }) => [stop, before?.hash, after?.hash])).toEqual([
    ['added', undefined, 'd'],
    ['changed', 'b', 'e'],
    ['removed', 'c', undefined],
  ]);
});

test('only the differing lines are listed, and a long list keeps some of each side', () => {
  expect(differingLines([...'abcd'], [...'axcde'])).toEqual(['- b', '+ x', '+ e']);
  expect(abridged(differingLines([...'abc'], [...'xyz']), 2)).toEqual(['- a', '+ x', '… and 4 more']);
});

test('changed, missing and orphaned records fail until an update, and one that throws always does', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'parley-records-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const id of ['same', 'changed', 'orphaned', 'broken'])
    writeFileSync(join(folder, `${id}.txt`), 'same');
  const failures = async (mode: 'check' | 'update') => {
    const files = recordFiles(folder, ['same', 'changed', 'missing', 'broken'], (id) =>
      id === 'broken' ? Promise.reject(new Error('no such node')) : Promise.resolve(id),
    );
    const results = await Promise.all(files.map((file) => processRecord(file, mode)));
    return results
      .filter(({ hasFailed }) => hasFailed)
      .map(({ report }) => report!.replace(`${folder}/`, '').split('\n')[0]);
  };
  const broken = '✕ broken.txt: no such node';
  expect(await failures('check')).toEqual([
    '✕ changed.txt differs',
    '✕ missing.txt is missing',
    broken,
    '✕ orphaned.txt belongs to nothing that is recorded',
  ]);
  expect(await failures('update')).toEqual([broken]);
  expect(await failures('check')).toEqual([broken]);
  expect(readFileSync(join(folder, 'broken.txt'), 'utf8')).toBe('same');
});

test('an id names a lesson before a demonstration, and an unknown one gets suggestions', () => {
  const known = ['shuttle', 'demo--shuttle', 'raft-figure-8', 'demo--figure-8'];
  expect(resolveId('shuttle', known)).toBe('shuttle');
  expect(resolveId('figure-8', known)).toBe('demo--figure-8');
  expect(() => resolveId('shutle', known)).toThrow('Did you mean: shuttle, demo--shuttle?');
  expect(() => resolveId('raft', known)).toThrow('Did you mean: raft-figure-8?');
  expect(() => resolveId('zab', known)).toThrow('Use one of: shuttle,');
});
