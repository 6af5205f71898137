import { expect, it } from 'vitest';
import { latest, startRun } from '../simulator/drivers/run.ts';
import { setupOf } from '../simulator/drivers/setup.ts';
import { claimContextOf, languageOf } from '../course/lesson/language/script.ts';
import { allProtocols } from './index.ts';

const protocols = await allProtocols();

function resultOf(id: string, actions: readonly string[], text: string): boolean | string {
  const protocol = protocols[id]!;
  const nodes = id === 'paxos' ? { proposer: 1, acceptor: 3 } : { server: 3, client: 1 };
  const run = startRun(protocol, setupOf(protocol, { nodes }));
  const scope = { nodes: latest(run).world.setup.cluster.ids };
  for (const line of actions) {
    const action = languageOf(protocol).action(line, scope);
    if (!action.ok) throw new Error(action.message);
    action.play(run, 0);
  }
  const claim = languageOf(protocol).claim(text, scope);
  if (!claim.ok) throw new Error(claim.message);
  return claim.test(claimContextOf(run, 0));
}

it.each([
  ['term of every live node is 1', true],
  ['term of every node is 1', 'term of S3 is 0'],
  ['S2 voted for S3', 'S2 voted for S1'],
  ['log of S3 is nothing', true],
  ['members of S1 are S1  S2 S3', true],
  ['entry 9 of S1 S2 is X=1', 'entry 9 of S1 is nothing'],
])('%s: %s', (text, result) => {
  expect(resultOf('raft', ['crash S3', 'elect S1'], text)).toBe(result);
});

it('takes the word "nothing" at the end of a pattern for no value', () => {
  const actions = ['propose cat by P1', 'prepare P1 with A1'];
  expect(resultOf('paxos', actions, 'A2 A3 promised nothing')).toBe(true);
  expect(resultOf('paxos', actions, 'every node promised nothing')).toBe('A1 promised 1');
});

it('rejects a node outside its group', () => {
  expect(() => resultOf('raft', [], 'term of C1 is 0')).toThrow(
    'C1 is not one of the servers (S1, S2 and S3)',
  );
});

it('reads a field that the inspector leaves out', () => {
  expect(resultOf('vr', [], 'epoch of S1 is 0')).toBe(true);
});

it.each(['raft', 'multi-paxos'])('%s elects with every node', (id) => {
  expect(resultOf(id, ['elect S1 with every node'], 'S1 is leader')).toBe(true);
});
