import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { nodeOf } from '../../engine/world.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { pbft } from './pbft.ts';

it('distinguishes pre-prepared, prepared and executed log entries', () => {
  const run = startRun(pbft, setupOf(pbft, { nodes: { server: 4, client: 1 }, held: true }));
  const entryAfter = (...lines: string[]) => {
    playLines(run, lines);
    return pbft.viewModel.log(nodeOf(latest(run).world, 'S2'))!.cell(1)!;
  };
  playLines(run, ['submit X=1 to C1', 'S1 receives REQUEST from C1']);
  expect(entryAfter('every node receives PRE-PREPARE from S1').kind).toBe('pre-prepared');
  expect(entryAfter('S2 receives PREPARE from S3').kind).toBe('prepared');
  expect(entryAfter('settle').kind).toBeUndefined();
});

it.each([
  { off: [], outlines: [] },
  {
    off: ['BSW-PREPARED', 'BSW-COMMITTED'],
    outlines: [
      { members: ['S1', 'S2'], says: 'X=1 quorum: S1 and S2', decides: true, tone: 'bad' },
      { members: ['S1', 'S3'], says: 'X=2 quorum: S1 and S3', decides: true, tone: 'bad' },
    ],
  },
])('outlines conflicting quorums only if they exist, with $off switched off', ({ off, outlines }) => {
  const run = startRun(pbft, setupOf(pbft, { nodes: { server: 4, client: 2 }, held: true }));
  playLines(run, [
    ...off.map((rule) => `switch off ${rule}`),
    'S1 becomes Byzantine and equivocates to S3 C2',
    'submit X=1 to C1',
    'submit X=2 to C2',
    'settle',
    'wait 1ms',
  ]);
  const { index, history } = latest(run);
  expect(pbft.viewModel.quorums(eventAt(run.branch, index)!, history)).toEqual(outlines);
});
