import { expect, it } from 'vitest';
import { isSameNode, splitLabel } from './labels.ts';
import { RAFT } from './notation.ts';
import { tokenize } from './tokens.ts';

const split = (line: string) => splitLabel(tokenize(line), RAFT);

it.each([
  ['S1: 1 2', 'node', 1, '1 2'],
  ['Server 12 - 1', 'node', 12, '1'],
  ['follower 2: 1', 'node', 2, 'follower 1'],
  ['follower 1 1 2', 'role', undefined, 'follower 1 1 2'],
  ['crashed S3 1', 'node', 3, 'crashed 1'],
  ['1. S4: 2', 'node', 4, '2'],
  ['2: 1 1', 'other', 2, '1 1'],
  ['Alice: 1', 'other', undefined, '1'],
  ['b) 1', 'other', undefined, '1'],
])('finds the name in %s', (line, kind, number, rest) => {
  const found = split(line)!;
  expect([found.label.kind, found.label.number, found.rest.map(({ text }) => text).join(' ')]).toEqual([
    kind,
    number,
    rest,
  ]);
});

it.each(['', '1 1 2', '1:2 2:2', 'term: 3', 'crashed'])('finds no name in “%s”', (line) => {
  expect(split(line)).toBeUndefined();
});

it('takes S1 and Server 1 for one node, but never two followers', () => {
  const isSame = (a: string, b: string) => isSameNode(split(a)!.label, split(b)!.label);
  expect([
    isSame('S1', 'Server 1'),
    isSame('Bob:', 'bob:'),
    isSame('S1', 'S2'),
    isSame('S1', 'A1'),
    isSame('follower', 'follower'),
  ]).toEqual([true, true, false, false, false]);
});
