import { expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { benOr } from '../../../protocols/consensus/ben-or.ts';
import { verdictOf } from './verdict.ts';

const ROUND =
  'P1 hears Report from P2; P2 hears Report from P1; P3 hears Report from P2; ' +
  'P1 hears Proposal from P2; P2 hears Proposal from P3; P3 hears Proposal from P1';

it.each([
  ['pause P1', undefined],
  [ROUND, '1 round and still bivalent, as in 1 of 4 random schedules.'],
  // The reports of P1 are already on their way.
  ['crash P1', 'This configuration is bivalent: both 0 and 1 can still be decided.'],
  ['crash P1; P2 P3 receive Report from P1', 'This configuration is 0-valent: only 0 can be decided.'],
  ['partition P1 | P2 P3', 'This configuration is 1-valent while the links stay cut: only 1 can be decided.'],
  ['partition P1 | P2 P3; settle', 'Decided: 1, in round 1.'],
  ['partition P1 | P2 P3; settle; crash P2', 'Decided: 1.'],
  ['crash P1; crash P2; crash P3', 'No order of deliveries leads to a decision from here.'],
  ['switch off OSW-WAIT; settle', 'Both 0 and 1 have been decided.'],
])('after %s: %s', (script, verdict) => {
  const run = startRun(benOr, setupOf(benOr, { nodes: { process: 3 } }));
  playLines(run, ['switch off OSW-COIN', ...script.split('; ')]);
  expect(verdictOf(benOr.viewModel.valency!(latest(run).world)!)).toBe(verdict);
});
