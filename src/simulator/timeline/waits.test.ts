import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../drivers/run.ts';
import { setupOf } from '../drivers/setup.ts';
import { allProtocols } from '../../protocols/index.ts';
import { waitsAt } from './waits.ts';

const protocols = await allProtocols();

function waitsAfter(id: string, nodes: Record<string, number>, lines: readonly string[]) {
  const protocol = protocols[id]!;
  const run = startRun(protocol, setupOf(protocol, { nodes, held: true }));
  playLines(run, lines);
  return waitsAt(protocol, run.branch, latest(run).index);
}

const ONE_VOTE = ['timeout S1', 'deliver RequestVote S1->S3', 'deliver RequestVoteReply S3->S1'];

it('says what a candidate needs, has, and could still get', () => {
  expect(waitsAfter('raft', { server: 5 }, ONE_VOTE)).toEqual([
    { node: 'S1', awaits: 'RequestVoteReply', needed: 3, had: ['S1', 'S3'], missing: ['S2', 'S4', 'S5'] },
  ]);
});

it('has nothing for a crashed node, or a cluster at rest', () => {
  expect(waitsAfter('raft', { server: 5 }, [...ONE_VOTE, 'crash S1'])).toEqual([]);
  expect(waitsAfter('raft', { server: 3 }, ['elect S1', 'submit X=1 to S1', 'settle'])).toEqual([]);
  expect(waitsAfter('pbft', { server: 4, client: 1 }, ['submit X=1 to C1', 'settle'])).toEqual([]);
});

it('names the entry that a leader is waiting to commit', () => {
  expect(waitsAfter('raft', { server: 3 }, ['elect S1', 'settle', 'submit X=1 to S1'])).toEqual([
    { node: 'S1', awaits: 'AppendEntriesReply', position: 1, needed: 2, had: ['S1'], missing: ['S2', 'S3'] },
  ]);
});

it('reads a whenEnough guard, which does not count the primary’s PREPARE', () => {
  const waits = waitsAfter('pbft', { server: 4, client: 1 }, [
    'submit X=1 to C1',
    'deliver ClientRequest C1->S1',
    'deliver PrePrepare S1->S2',
  ]);
  expect(waits).toContainEqual({
    node: 'S2',
    awaits: 'Prepare',
    needed: 2,
    had: ['S2'],
    missing: ['S3', 'S4'],
  });
});

it('falls back on the unanswered request where nothing is declared', () => {
  const waits = waitsAfter('register', { server: 5, client: 1 }, [
    'submit X=7 to C1',
    'deliver Ask C1->S2',
    'deliver Told S2->C1',
  ]);
  expect(waits).toEqual([{ node: 'C1', request: 'Ask', had: ['S2'], missing: ['S1', 'S3', 'S4', 'S5'] }]);
});
