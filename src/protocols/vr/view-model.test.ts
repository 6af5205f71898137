import { expect, it } from 'vitest';
import { playLines, runOf, scenesOf } from '../../../tools/testing/scenes.ts';
import { act, advance, latest, startRun } from '../../simulator/drivers/run.ts';
import { setupOf } from '../../simulator/drivers/setup.ts';
import { eventAt, type Moment } from '../../simulator/timeline/timeline.ts';
import { vr } from './vr.ts';

/** A run in which S1 and S3 have prepared the command. */
function preparing(command: string) {
  const run = startRun(
    vr,
    setupOf(vr, { nodes: { server: 5, client: 1 }, options: { voters: 3 }, held: true }),
  );
  playLines(run, [`submit ${command} to C1`, 'S1 receives Request from C1', 'S3 receives Prepare from S1']);
  return run;
}

it('lists the contents of the view-change messages', () => {
  const run = preparing('A');
  const inFlightAfter = (...lines: string[]): readonly string[] => {
    playLines(run, lines);
    const { world } = latest(run);
    return world.inFlight.map((message) => vr.viewModel.messageDisplay(message, world).says);
  };
  expect(inFlightAfter('drop all', 'timeout S2')).toContain('S2 to S3: StartViewChange, view 1.');
  expect(inFlightAfter('S3 receives StartViewChange from S2')).toContain(
    'S3 to S2: DoViewChange, view 1, v′ = 0, log [A], op-number 1, commit-number 0.',
  );
  expect(inFlightAfter('S2 receives message from S3')).toContain(
    'S2 to S3: StartView, view 1, log [A], op-number 1, commit-number 0.',
  );
});

it.each(['A', 'members=S3 S4 S5'])('outlines the whole quorum that commits %s', (command) => {
  const run = preparing(command);
  playLines(run, ['S1 receives PrepareOK from S3']);
  expect(vr.viewModel.quorums(eventAt(run.branch, latest(run).index)!)).toMatchObject([
    { members: ['S1', 'S3'] },
  ]);
});

function showsLoss({ world, history }: Moment): boolean {
  const decided = vr.viewModel.decided!(world, history);
  return Array.from({ length: decided.through }, (_, i) => decided.at(i + 1)!.lost).includes(true);
}

it('strikes out a committed operation when a view starts without it, and never in a safe run', () => {
  const runs = scenesOf(vr).map((scene) => runOf(scene).branch.moments);
  const losses = runs.flatMap(
    (moments) => moments.find(({ broken }) => broken.some(({ property }) => property === 'KEPT')) ?? [],
  );
  expect(losses.length).toBeGreaterThan(3);
  expect(losses.every(showsLoss)).toBe(true);
  expect(
    runs
      .flat()
      .filter(({ broken }) => broken.length === 0)
      .some(showsLoss),
  ).toBe(false);
});

it('shows no view-number after a crash, only the view change recorded on disk', () => {
  const run = startRun(vr, setupOf(vr, { nodes: { server: 3, client: 1 } }));
  const displayOfS2 = () => {
    const { world } = latest(run);
    return vr.viewModel.nodeDisplay(world.nodes[1]!, world);
  };
  act(run, { kind: 'crash', node: 'S1' });
  advance(run, 2000);
  expect(displayOfS2().epoch?.number).toBe(1);
  act(run, { kind: 'crash', node: 'S2' });
  expect(displayOfS2().epoch).toMatchObject({ number: 0, hue: 0 });
  act(run, { kind: 'restart', node: 'S2' });
  expect(displayOfS2().epoch).toMatchObject({ number: 0, hue: 0 });
  expect(displayOfS2().tag).toBe('disk: v1');
});
