import { expect, it, vi } from 'vitest';
import { fakeTime } from '../../../../tools/testing/fake-time.ts';
import { advance, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { createPlayer } from '../../../playback/player/player.ts';
import { protocolCalled } from '../../../protocols/index.ts';
import { embeddedLab } from './embedded-lab.ts';

const raft = (await protocolCalled('raft'))!;

const HASH = '#/lab/raft/three';

function embed() {
  fakeTime();
  vi.stubGlobal('window', { location: { hash: HASH } });
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 } }));
  advance(run, Infinity, 10);
  const open = vi.fn();
  return { open, lab: embeddedLab(createPlayer(run, 0), { id: 'three', title: 'Three' }, open) };
}

it('goes only to moments that exist', () => {
  const { lab } = embed();
  expect([lab.back(), lab.goTo(undefined, 0, 11), lab.goTo(undefined, 0, 10), lab.back()]).toEqual([
    false,
    false,
    true,
    true,
  ]);
  expect(lab.progress()).toMatchObject({ number: 10, count: 11, first: false, last: false });
});

it('accepts only states of the same protocol and scenario', () => {
  const { lab } = embed();
  const hashes = [
    `${HASH}?seed=2`,
    '#/lab/raft/five',
    '#/lab/vr/three',
    '#/lesson/raft',
    `${HASH}?at=9999999`,
  ];
  expect(hashes.filter((hash) => lab.read({ ...lab.state(), hash }))).toEqual([hashes[0]]);
  expect(lab.read({ ...lab.state(), v: 2 })).toBeUndefined();
});

it('does not reopen the link that it was opened with, although that was rewritten', () => {
  const { lab, open } = embed();
  lab.written(`${HASH}?seed=1`);
  for (const hash of [HASH, `${HASH}?seed=1`, `${HASH}?seed=2`]) lab.put({ ...lab.state(), hash });
  expect(open.mock.calls).toEqual([[`${HASH}?seed=2`]]);
});
