import { expect, it } from 'vitest';
import { playLines } from '../../../tools/testing/scenes.ts';
import { latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { operations } from './operations.ts';
import { register } from './register.ts';

it('gives an unfinished write a linearization point only once a read returns its value', () => {
  const run = startRun(register, setupOf(register, { nodes: { server: 3, client: 2 }, held: true }));
  const pointsAfter = (...lines: string[]): readonly string[] => {
    playLines(run, lines);
    const { bars } = operations(latest(run).world, latest(run).history)!;
    return bars.filter(({ at }) => at !== undefined).map(({ text }) => text);
  };
  expect(pointsAfter('submit X=7 to C1', 'drop all', 'submit X=8 to C2', 'settle')).toEqual(['write 8']);
  playLines(run, [
    'fire retry of C1',
    'S1 S2 receive Query from C1',
    'C1 receives Reply from S1 S2',
    'crash C1',
    'settle',
  ]);
  expect(pointsAfter('submit X? to C2', 'settle')).toEqual(['write 7', 'write 8', 'read 7']);
});
