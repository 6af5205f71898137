import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Adversary } from '../../engine/adversary.ts';
import { pbft } from './pbft.ts';
import type { PrePrepare } from './state.ts';

it('violates ASKED if the primary has stolen a client’s key', () => {
  const invented: PrePrepare = {
    type: 'PrePrepare',
    view: 0,
    n: 1,
    request: { command: 'X=9', client: 'C1', seq: 1 },
  };
  const adversary: Adversary = {
    ...pbft.adversary!,
    forgery: { example: 'X=9', signs: true, forge: () => invented },
  };
  const run = startRun(
    { ...pbft, adversary },
    setupOf(pbft, { nodes: { server: 4, client: 1 }, held: true }),
  );
  playLines(run, ['S1 turns traitor and lies', 'forge X=9 by S1 to S2 S3 S4', 'settle']);
  expect(latest(run).broken.map(({ property }) => property)).toEqual(['ASKED']);
});

it('says in words that a null request has taken the place of an executed one', () => {
  const run = startRun(pbft, setupOf(pbft, { nodes: { server: 4, client: 2 }, held: true }));
  playLines(run, [
    'switch off BSW-COMMIT',
    'submit X=1 to C1',
    'S1 hears ClientRequest from C1',
    'every node hear PrePrepare from S1',
    'S4 hears Prepare from S2 S3',
    'drop all',
    'partition S1 S2 S3 C1 C2 | S4',
    'submit X=2 to C2',
    'settle',
    ...['S1', 'S2', 'S3'].map((id) => `fire patience of ${id}`),
    'settle',
  ]);
  expect(latest(run).broken[0]!.says).toContain('executes a no-op at position 1, where X=1 from C1 was');
});
