import { expect, it } from 'vitest';
import { act, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { initialWorld } from '../../engine/perform.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { momentCheck } from './revision.ts';

const world = initialWorld(raft, setupOf(raft, { nodes: { server: 1 } }));

/** The state is also that of the node's second copy, and of its last sync. */
const checksumOf = (protocol: string, state: object) =>
  momentCheck({
    ...world,
    setup: { ...world.setup, protocol },
    nodes: [{ ...world.nodes[0]!, state, other: { state, audience: [] }, faults: { synced: state } }],
  });

it('gives a renamed field the checksum of its released name', () => {
  expect(checksumOf('raft', { whileLeader: 1 })).toBe(checksumOf('own', { reign: 1 }));
});

it('leaves the same word alone in a user’s protocol, in a value and in a nested field', () => {
  expect(checksumOf('own', { whileLeader: 1 })).not.toBe(checksumOf('own', { reign: 1 }));
  const state = { machine: { whileLeader: 'whileLeader' } };
  expect(checksumOf('raft', state)).toBe(checksumOf('own', state));
});

/** Computed at eb7a0deb, where the fields have their released names. */
const CHECKSUMS = {
  raft: 'smx',
  paxos: 'sqi',
  'multi-paxos': 'hzm',
  vr: 'ugv',
  pbft: '5fr',
  tangaroa: 'lff',
  leaderless: 'nq2',
  'byzantine-paxos': '7tx',
  tickets: 'xi9',
  consensus: 'za6',
  leader: '3eu',
  'ben-or': 'fgw',
  detector: 'mm8',
  groups: 'pn9',
  register: 'za3',
  'two-phases': '4el',
  broadcast: 'fm7',
  'two-phase-commit': 'trm',
  shuttle: 'h0w',
  generals: '7yn',
  signed: '1s9',
};

it.each(Object.entries(CHECKSUMS))('%s keeps its checksum after a restart', async (id, checksum) => {
  const protocol = (await protocolCalled(id))!;
  const run = startRun(protocol, setupOf(protocol, { nodes: protocol.searchClusters[0]! }));
  const node = latest(run).world.nodes[1]!.id;
  act(run, { kind: 'crash', node });
  expect(momentCheck(act(run, { kind: 'restart', node }).world)).toBe(checksum);
});
