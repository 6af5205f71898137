import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/raft.ts';
import { latest, startRun } from './run.ts';
import { createScriptDriver } from './script.ts';
import { setupOf } from './setup.ts';

function campaign() {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 3 }, held: true }));
  const driver = createScriptDriver(run);
  driver.perform({ kind: 'fire', node: 'S1', timer: 'election' });
  return { run, driver, routes: () => driver.world.inFlight.map(({ from, to }) => `${from}>${to}`).sort() };
}
it('delivers only the chosen messages, and reports whether the condition came true', () => {
  const { run, driver, routes } = campaign();
  expect(driver.runUntil(() => true)).toBe(true);
  expect(latest(run)).toMatchObject({ index: 1, by: 'user' });
  expect(
    driver.runUntil(
      () => false,
      ({ to }) => to === 'S2',
    ),
  ).toBe(false);
  expect(routes()).toEqual(['S1>S3', 'S2>S1']);
  expect(latest(run).by).toBe('clock');
  expect(driver.runUntil(() => false)).toBe(false);
  expect(routes()).toEqual([]);
});

it('drops only the chosen messages', () => {
  const { driver, routes } = campaign();
  driver.dropAll(({ to }) => to === 'S2');
  expect(routes()).toEqual(['S1>S3']);
});
