/** One member loses any set of its links, in either direction. The others can all reach each other. */
import { expect, it } from 'vitest';
import { RUNS, testRandomRuns } from '../../../tools/testing/random-runs.ts';
import { Rng } from '../../features/checker/logic/rng.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import type { Link } from '../../engine/action.ts';
import { groups } from './groups.ts';
import { membersOf, waiting } from './properties.ts';

function check(size: number, node: string, cuts: (link: Link) => boolean, seed: number, restarts = false) {
  const run = startRun(
    groups,
    setupOf(groups, { nodes: { member: size }, seed, options: { order: 'total' } }),
  );
  const members = () => membersOf(latest(run).world);
  const wait = (ms: number) => advance(run, latest(run).world.now + ms);
  const links = members()
    .flatMap(({ id }): Link[] =>
      id === node
        ? []
        : [
            [id, node],
            [node, id],
          ],
    )
    .filter(cuts);
  const where = `${size} members, seed ${seed}, cut ${links.map((link) => link.join('>')).join(' ')}`;
  wait((seed * 37) % 200);
  act(run, { kind: 'cut', links });
  if (restarts) for (const kind of ['crash', 'restart'] as const) act(run, { kind, node });
  wait(2000);
  const working = members().filter(({ state }) => !state.closed);
  expect.soft(working.length, where).toBeGreaterThan(size / 2);
  for (const { id } of working) act(run, { kind: 'command', node: id, command: `from-${id}` });
  wait(1000);
  for (const { id, state: was } of working) {
    const { view, closed, said } = members().find((one) => one.id === id)!.state;
    expect
      .soft([view.n, closed, said.length], `${id} of ${where}`)
      .toEqual([was.view.n, false, working.length]);
  }
  act(run, { kind: 'heal' });
  wait(1500);
  expect.soft([latest(run).broken, waiting(latest(run).world)], where).toEqual([[], []]);
  return working.map(({ id }) => id);
}

it.each([
  ['P5', false],
  ['P5', true],
  ['P1', false],
  ['P1', true],
])('the others go on without %s, which cannot receive (restarted: %s)', (node, restarts) => {
  expect(check(5, node, ([, to]) => to === node, 1, restarts)).toEqual(
    ['P1', 'P2', 'P3', 'P4', 'P5'].filter((id) => id !== node),
  );
});

testRandomRuns('a majority settles on a view and delivers multicasts', RUNS.liveness, ({ first, last }) => {
  for (let seed = first; seed <= last; seed++) {
    const rng = new Rng(seed);
    const size = 3 + rng.below(3);
    check(size, `P${1 + rng.below(size)}`, () => rng.chance(0.4), seed);
  }
});
