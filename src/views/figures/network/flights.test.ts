import { expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { sendingOf } from '../../../simulator/timeline/messages.ts';
import { NO_MARKS } from '../../shared/subject/marks.ts';
import { flightsOf } from './flights.ts';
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
