import { expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { workloadOf } from '../../../playback/lab/workload.ts';
import { openScenario } from '../../../playback/player/scenario.ts';
import { pbft } from '../../../protocols/pbft/pbft.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { act, advance, latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { sendingOf } from '../../../simulator/timeline/messages.ts';
import { NO_MARKS } from '../../shared/subject/marks.ts';
import { networkFigure } from './flight-shape.ts';
import { flightsOf } from './flights.ts';
import { networkLayout } from './layout.ts';
import { arcFigure } from './logs/arcs.ts';
import { logsDisplay } from './logs/display.ts';

/** For each of these requests, how many of its AppendEntries are more than a dot. */
function labeledInBurst(count: number) {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 5, client: 0 } }));
  playLines(run, ['elect S1', 'settle']);
  const times = Array.from({ length: count }, (_, i) => {
    playLines(run, ['wait 1 ms', `write X=${i + 1} to S1`]);
    return latest(run).world.now;
  });
  const { branch } = run;
  const moment = latest(run);
  const { facts, viewModel } = raft;
  const size = { width: 830, height: 440 };
  const { layout } = logsDisplay({ moment, branch, facts, viewModel, size, marks: NO_MARKS });
  const tokens = flightsOf(moment.world, arcFigure(layout, viewModel, false), (message) =>
    sendingOf(branch, moment.index, message),
  );
  expect(tokens).toHaveLength(moment.world.inFlight.length);
  return times.map(
    (time) =>
      moment.world.inFlight.filter(({ sentAt }, i) => sentAt === time && tokens[i]!.shape !== 'heartbeat')
        .length,
  );
}

it('draws the first broadcasts of a burst with their values, and the rest as dots', () => {
  expect(labeledInBurst(2)).toEqual([4, 4]);
  expect(labeledInBurst(5)).toEqual([4, 4, 0, 0, 0]);
});

/** The tokens of each moment after PBFT's primary has crashed under load, as if `by` had made every move. */
function viewChangeBy(by: 'clock' | 'user') {
  const { run } = openScenario(pbft, pbft.scenarios[0]!);
  advance(run, Infinity, 10, workloadOf(pbft));
  const crashed = act(run, { kind: 'crash', node: 'S1' }).index;
  advance(run, Infinity, 120, workloadOf(pbft));
  const { branch } = run;
  const layout = networkLayout(876, 520, latest(run).world.setup.cluster);
  const figure = networkFigure(pbft.viewModel, layout, []);
  const frames = branch.moments
    .slice(crashed)
    .map(({ world, index }) =>
      flightsOf(world, figure, (message) => ({ ...sendingOf(branch, index, message), by })).filter(
        ({ shape }) => shape !== 'heartbeat',
      ),
    );
  const newViews = frames.slice(frames.findIndex((tokens) => tokens.some(({ name }) => name === 'NEW-VIEW')));
  return {
    most: Math.max(...newViews.map(({ length }) => length)),
    names: new Set(frames.flat().map(({ name }) => name)),
  };
}

it('thins out a view change that runs freely, and still shows each kind of message', () => {
  const [free, byHand] = [viewChangeBy('clock'), viewChangeBy('user')];
  expect(free.names).toContain('NEW-VIEW');
  expect(free.names).toEqual(byHand.names);
  expect(byHand.most).toBeGreaterThan(16);
  expect(free.most).toBeLessThanOrEqual(12);
});
