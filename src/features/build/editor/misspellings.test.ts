import { expect, it } from 'vitest';
import { paxos } from '../logic/paxos/paxos.ts';
import { raft } from '../logic/raft/raft.ts';
import { misspellingsIn } from './misspellings.ts';

const code = raft.stages.at(-1)!.reference;

it('finds nothing in the code that students are given', () => {
  for (const { starter, stages } of [raft, paxos])
    for (const source of [starter, ...stages.map(({ reference }) => reference)])
      expect(misspellingsIn(source)).toEqual([]);
});

it.each([
  ['reply.voteGranted', 'reply.votegranted', 'Did you mean voteGranted?'],
  ['s.votedFor = from', 's.votedfor = from', 'Did you mean votedFor?'],
  ['node.state.role =', 'node.state.Role =', 'Did you mean role?'],
  ['request.leaderCommit', 'request.leaderComit', 'Did you mean leaderCommit?'],
  ['node.clusterSize', 'node.clustersize', 'Did you mean clusterSize?'],
  ['s.currentTerm += 1', 'node.currentTerm += 1', 'Did you mean node.state.currentTerm?'],
])('notices when %s is written as %s', (right, wrong, says) => {
  const source = code.replace(right, wrong);
  const line = source.split('\n').findIndex((text) => text.includes(wrong)) + 1;
  expect(misspellingsIn(source)).toEqual([{ line, says: expect.stringContaining(says) as string }]);
});

it('accepts a field that is added later, and ignores comments', () => {
  expect(misspellingsIn(`${code}\nfunction f(node) { node.state.leaderId = 1; } // s.votedfor`)).toEqual([]);
});
