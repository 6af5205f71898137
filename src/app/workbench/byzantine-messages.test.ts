import { expect, it } from 'vitest';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { adversaryOf } from '../../engine/equivocation.ts';
import { pbft } from '../../protocols/pbft/pbft.ts';
import { rewritableMessages } from './byzantine-messages.ts';

it('only a Byzantine node can rewrite its messages, and only while they are in flight', () => {
  const run = startRun(pbft, setupOf(pbft, { nodes: { server: 4, client: 2 }, seed: 1 }));
  const group = (node: string) =>
    rewritableMessages(node, latest(run).world, pbft.viewModel, adversaryOf(pbft));
  act(run, { kind: 'turn', node: 'S1', way: 'lies' });
  act(run, { kind: 'command', node: 'C1', command: 'X=1' });
  act(run, { kind: 'command', node: 'C2', command: 'X=2' });
  while (group('S1').length === 0) advance(run, Infinity, 1);
  const [orders] = group('S1');
  expect(orders).toMatchObject({ phase: 'pre-prepare', sequenceNumber: 1 });
  expect(orders!.messages.map(({ to, word }) => `${to} ${word}`)).toEqual(['S2 X=1', 'S3 X=1', 'S4 X=1']);
  const other = orders!.messages[0]!.instead.find(({ shown }) => shown === 'X=2')!;
  act(run, { kind: 'tamper', message: orders!.messages[0]!.message, text: other.text });
  expect(group('S1')[0]!.messages.map(({ word }) => word)).toEqual(['X=2', 'X=1', 'X=1']);
  advance(run, latest(run).world.now + 25);
  expect(latest(run).world.inFlight.some(({ from, signed }) => from === 'S2' && signed)).toBe(true);
  expect(group('S2')).toEqual([]);
});
