import { expect, it } from 'vitest';
import { isCorrected } from './corrections.ts';
import { ENGINE_REVISION } from './revision.ts';

it.each([
  ['raft', [true, true, true, false]],
  ['pbft', [true, true, false, false]],
  ['multi-paxos', [true, true, false, false]],
  ['vr', [true, true, false, false]],
  ['tangaroa', [true, false, false, false]],
  ['paxos', [false, false, false, false]],
])('tells which links of %s predate its latest correction', (protocol, expected) => {
  const revisions = [undefined, '2.script.abc', '3', String(ENGINE_REVISION)];
  expect(revisions.map((rev) => isCorrected(protocol, rev))).toEqual(expected);
});
