/** A partial partition leaves a quorum of the actual configuration. */
import { describe, expect, it } from 'vitest';
import { type Link, linksBetween } from '../../engine/action.ts';
import { perform } from '../../engine/perform.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Options, World } from '../../engine/world.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { allProtocols } from '../../protocols/index.ts';
import { latest } from '../drivers/run.ts';
import { writeModel } from '../../features/checker/logic/models.ts';
import { Rng } from '../../features/checker/logic/rng.ts';
import { hasConnectedQuorum } from './connected-quorum.ts';
import { drawTolerablePartition } from '../../features/checker/logic/timed/recovery.ts';

const { raft, vr, paxos, pbft } = (await allProtocols()) as Record<
  'raft' | 'vr' | 'paxos' | 'pbft',
  Protocol
>;

function worldOf(
  protocol: Protocol,
  nodes: Record<string, number>,
  options: Options,
  links: readonly Link[] = [],
): World {
  const { world } = latest(
    openRun(protocol, { protocol: protocol.id, ...writeModel(protocol, nodes, options) }).run,
  );
  return links.length > 0 ? perform(protocol, world, { kind: 'cut', links }).world : world;
}

describe('a connected quorum', () => {
  it.each([raft, vr])('of $id consists of members', (protocol) => {
    const links = [...linksBetween(['S1'], ['S2', 'S3']), ...linksBetween(['S2'], ['S3'])];
    const hasOne = (voters: number) =>
      hasConnectedQuorum(protocol, worldOf(protocol, { server: 5, client: 1 }, { voters }, links));
    expect([hasOne(0), hasOne(3)]).toEqual([true, false]);
  });

  it('needs every link between its servers, in both directions', () => {
    const hasOne = (links: readonly Link[]) =>
      hasConnectedQuorum(raft, worldOf(raft, { server: 3 }, {}, links));
    expect(
      hasOne([
        ['S1', 'S2'],
        ['S2', 'S3'],
      ]),
    ).toBe(true);
    expect(
      hasOne([
        ['S1', 'S2'],
        ['S2', 'S3'],
        ['S3', 'S1'],
      ]),
    ).toBe(false);
  });

  it('leaves out a Byzantine replica', () => {
    const world = worldOf(pbft, { server: 4, client: 1 }, {}, linksBetween(['S1'], ['S2']));
    expect(hasConnectedQuorum(pbft, world)).toBe(true);
    expect(hasConnectedQuorum(pbft, { ...world, byzantine: { S4: 'stays silent' } })).toBe(false);
  });

  it('of Paxos includes only proposers that reach enough acceptors', () => {
    const world = worldOf(
      paxos,
      { proposer: 2, acceptor: 3, learner: 1 },
      {},
      linksBetween(['P2'], ['A2', 'A3']),
    );
    expect(['P1', 'P2'].map((id) => hasConnectedQuorum(paxos, world, id))).toEqual([true, false]);
  });
});

it('a partial partition never separates the only two members', () => {
  const world = worldOf(raft, { server: 5 }, { voters: 2 });
  const rng = new Rng(1);
  const links = Array.from({ length: 200 }, () => drawTolerablePartition(raft, world, rng)).flatMap((fault) =>
    fault?.kind === 'partial partition' ? fault.links : [],
  );
  expect(links.length).toBeGreaterThan(200);
  expect(links.filter((link) => link.toSorted().join() === 'S1,S2')).toEqual([]);
});
