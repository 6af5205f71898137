import { expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { pbft } from '../../../protocols/pbft/pbft.ts';
import { fieldsOf, mergeSenders, messageRows } from './rows.ts';

function rows(...lines: string[]) {
  const run = startRun(pbft, setupOf(pbft, { nodes: pbft.scenarios[0]!.nodes }));
  playLines(run, ['hold timers', 'submit X=1 to C1', 'S1 receives ClientRequest from C1', ...lines]);
  const { world } = latest(run);
  return mergeSenders(messageRows(pbft.viewModel, world), world);
}

it('shows a multicast as one row, under the name in the paper', () => {
  expect(rows()).toMatchObject([{ from: 'S1', to: ['S2', 'S3', 'S4'], type: 'PRE-PREPARE' }]);
});

it('shows the prepared request in a VIEW-CHANGE', () => {
  const prepared = ['every node receives PrePrepare from S1', 'S3 receives Prepare from S2', 'drop all'];
  const [row] = rows(...prepared, 'fire view-change of S3');
  expect(row).toMatchObject({ from: 'S3', type: 'VIEW-CHANGE' });
  expect(row!.contents).toContain('X=1');
});

it('shows an all-to-all exchange as one row, except for a sender that misses a peer', () => {
  const exchange = 'every node receives PrePrepare from S1';
  expect(rows(exchange)).toMatchObject([{ from: 'S2 S3 S4', to: ['all'] }]);
  expect(rows(exchange, 'drop Prepare S4->S1')).toMatchObject([
    { from: 'S2 S3', to: ['all'] },
    { from: 'S4', to: ['S2', 'S3'] },
  ]);
});

it('keeps a list or a set in one field', () => {
  expect(fieldsOf('view 1, log [a, b], P = {X=1 at 1, view 0}')).toEqual([
    'view 1,',
    'log [a, b],',
    'P = {X=1 at 1, view 0}',
  ]);
});
