import { expect, it } from 'vitest';
import type { Protocol } from '../../engine/protocol.ts';
import { openScenario } from '../../playback/player/scenario.ts';
import { raft } from '../../protocols/raft/raft.ts';
import { advance, latest } from '../../simulator/drivers/run.ts';
import { leadershipAt } from './leadership.ts';

function afterElection() {
  const { run } = openScenario(raft, raft.scenarios[0]!);
  advance(run, 900, Infinity);
  return latest(run);
}

it('names the leader’s term', () => {
  expect(leadershipAt(raft, afterElection())).toEqual({ label: 'term 1', epoch: 1 });
});

it('names the leader if the protocol has no epochs', () => {
  const timeless: Protocol = {
    ...raft,
    facts: { ...raft.facts, node: (node, world) => ({ ...raft.facts.node(node, world), epoch: undefined }) },
  };
  expect(leadershipAt(timeless, afterElection())).toEqual({ label: 'S4 leads' });
});
