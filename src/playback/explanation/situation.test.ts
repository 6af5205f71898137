import { expect, it } from 'vitest';
import { act, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { protocolCalled } from '../../protocols/index.ts';
import { outcomeAt } from './situation.ts';

const benOr = (await protocolCalled('ben-or'))!;

it('does not reuse an outcome that was worded for other hidden properties', () => {
  const run = startRun(benOr, setupOf(benOr, { nodes: { process: 3 } }));
  act(run, { kind: 'switch', rule: 'OSW-WAIT', on: false });
  const position = { run, index: latest(run).index, start: 0 };
  expect(outcomeAt(position).headline).toBe('Agreement is violated');
  expect(outcomeAt({ ...position, hidden: ['AGREE', 'ONEPROP'] }).headline).toBe('Safety is violated');
});
