import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { join } from '../../src/node/files/paths.ts';
import { courseIndex } from './course-index.ts';
import type { Generated } from './generated.ts';

const root = mkdtempSync(join(tmpdir(), 'parley-index-'));
cpSync('lessons', root, { recursive: true });
afterAll(() => rmSync(root, { recursive: true }));

const file = join(root, 'raft', 'one-leader.md');
const original = readFileSync(file, 'utf8');

function indexAfter(from: string | RegExp, to: string): Generated {
  onTestFinished(() => writeFileSync(file, original));
  writeFileSync(file, original.replace(from, to));
  return courseIndex(root, 'virtual:course');
}

it('follows an edit, and reads a file from Windows like any other', () => {
  const before = courseIndex(root, 'virtual:course');
  expect(indexAfter(/^title: .*/m, 'title: Edited')).toHaveProperty(
    'code',
    expect.stringContaining('"Edited"'),
  );
  expect(indexAfter(/\n/g, '\r\n')).toEqual(before);
});

it('still lists a lesson whose front matter is broken, so that opening it shows the error', () => {
  expect(indexAfter('level: beginner', 'level: easy')).toHaveProperty(
    'code',
    expect.stringContaining('"id":"raft-one-leader"'),
  );
});

it('reports an unknown prerequisite at its line, and a repeated id', () => {
  const line = original.split('\n').findIndex((text) => text.startsWith('after:')) + 1;
  expect(indexAfter(/^after: .*/m, 'after: [nothing]')).toMatchObject({ file, problems: [{ line }] });
  expect(indexAfter(/^id: .*/m, 'id: same-order')).toMatchObject({
    problems: [{ message: 'another lesson has the id "same-order"' }],
  });
});
