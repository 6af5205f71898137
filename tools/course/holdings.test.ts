/** What the servers show beside them tells a lesson's story, and answers none of its questions. */
import { expect, it } from 'vitest';
import { liveStopView } from '../../src/app/stop/live-stop-view.ts';
import { workloadOf } from '../../src/playback/lab/workload.ts';
import { openScenario } from '../../src/playback/player/scenario.ts';
import { nodeOf } from '../../src/engine/world.ts';
import { act, advance, latest, type Run } from '../../src/simulator/drivers/run.ts';
import { emptySubject } from '../../src/simulator/timeline/subject.ts';
import { layoutWithLogs } from '../../src/views/figures/network/holdings/layout.ts';
import { holdingsDisplay } from '../../src/views/figures/network/holdings/display.ts';
import { networkDisplay } from '../../src/views/figures/network/display.ts';
import type { NetworkLayout } from '../../src/views/figures/network/layout.ts';
import { NO_MARKS } from '../../src/views/shared/subject/marks.ts';
import { protocols } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';
import { figureMarks } from '../../src/app/stop/stop-marks.ts';
import { stopView } from '../../src/playback/player/stop-view.ts';

/** Finding a layout takes far longer than drawing a moment. */
const layouts = new Map<string, NetworkLayout>();

function heldIn(
  { protocol, branch }: Pick<Run, 'protocol' | 'branch'>,
  index: number,
  marks = NO_MARKS,
  width = 876,
  isPlaying = false,
) {
  const moment = branch.moments[index]!;
  const { cluster } = moment.world.setup;
  const key = [width, ...cluster.ids].join();
  if (!layouts.has(key)) layouts.set(key, layoutWithLogs(width, 0.6 * width + 100, cluster)!);
  const layout = layouts.get(key)!;
  const { nodeShapes } = networkDisplay(moment.world, protocol.viewModel, layout, []);
  const display = holdingsDisplay({ ...protocol, moment, branch }, layout, nodeShapes, marks, 12, isPlaying);
  const says = display.shapes.map((shape) => shape.says.replaceAll(/S\d, \w+ (\d+)[^:;]*:/g, '$1:'));
  return { ...display, marks, says };
}

const stops = (path: string, width?: number) =>
  readStops(path, (lessonPlayer) => {
    const { player } = lessonPlayer;
    return heldIn(
      { protocol: player.protocol, branch: player.run().branch },
      player.moment().index,
      liveStopView(lessonPlayer).marks,
      width,
    );
  });

it('shows which side of a partition commits, and the count that the other lacks', () => {
  const { says, notes, marks } = stops('five-servers/two').at(-1)!;
  expect(says[0]).toBe(
    '1: X=5, committed, reported to C2; 2: Y=8, committed; 3: Z=1, conflicts with S3; acks: 2, needs 3',
  );
  expect(says[3]).toBe(
    '1: X=5, committed, reported to C2; 2: Y=8, committed; 3: Z=2, committed, reported to C2',
  );
  expect(notes.map(({ node }) => node)).toEqual(['S1']);
  expect(marks.subject?.quorums).toEqual([
    { members: ['S3', 'S4', 'S5'], label: '3 of 5: committed', isCommitted: true },
  ]);
});

it.each([876, 390])(
  'strikes out what was overwritten, over the same indexes at every server, at %i px',
  (width) => {
    const all = stops('five-servers/mended', width).at(-1)!;
    const [says, shapes] = [all.says.slice(0, 5), all.shapes.slice(0, 5)];
    expect(says.map((text) => text.endsWith('3: Z=2, committed, reported to C2; 3: Z=1, deleted'))).toEqual([
      true,
      true,
      false,
      false,
      false,
    ]);
    expect(new Set(shapes.map(({ slots }) => slots.map(({ index }) => index).join())).size).toBe(1);
  },
);

it('keeps what is committed apart from what a server knows', () => {
  const { says } = stops('vr-primary/enough').at(-2)!;
  expect(says[0]).toContain('2: X=2, committed, commit-number');
  expect(says[1]).toMatch(/2: X=2, committed$/);
});

it.each([876, 390])(
  'shows the end of every log while a follower is down and catches up, at %i px',
  (width) => {
    const raft = protocols.raft!;
    const { run } = openScenario(raft, raft.scenarios[0]!);
    const workload = workloadOf(raft);
    const endOf = (id: string, index = latest(run).index): number =>
      raft.viewModel.log(nodeOf(run.branch.moments[index]!.world, id))!.last;
    while (endOf('S2') < 2) advance(run, Infinity, 1, workload);
    act(run, { kind: 'crash', node: 'S2' });
    while (endOf('S1') < 12) advance(run, Infinity, 1, workload);
    const lagging = heldIn(run, latest(run).index, NO_MARKS, width).shapes;
    expect(lagging.slice(0, 2).map(({ slots }) => slots[0]!.omitted + slots.length)).toEqual([12, 2]);
    const restart = latest(run).index;
    act(run, { kind: 'restart', node: 'S2' });
    while (endOf('S2') < 12) advance(run, Infinity, 1, workload);
    for (let index = restart; index <= latest(run).index; index++) {
      // The text names an early entry.
      const subject = { ...emptySubject(index), entries: [{ node: 'S2', indexes: [3] }] };
      const { shapes } = heldIn(run, index, { ...NO_MARKS, subject }, width);
      for (const { id, slots } of shapes.slice(0, 5))
        expect(slots.findLast(({ cell }) => cell)!.index, `${id} at event ${index}`).toBe(endOf(id, index));
    }
  },
);

it.each(['raft', 'pbft'])('writes no word about an entry or a request while %s plays', (id) => {
  const protocol = protocols[id]!;
  const { run } = openScenario(protocol, protocol.scenarios[0]!);
  advance(run, Infinity, 120, workloadOf(protocol));
  const [playing, resting] = [true, false].map((isPlaying) =>
    run.branch.moments
      .flatMap(({ index }) => heldIn(run, index, NO_MARKS, 876, isPlaying).shapes)
      .flatMap(({ status }) => (status?.text && status.text !== 'candidate' ? status.text : [])),
  );
  expect(playing).toEqual([]);
  expect(resting).not.toEqual([]);
});

it('shows the value that each server would answer to a read', () => {
  expect(
    stops('raft-reading/stale').flatMap(({ shapes }) =>
      shapes
        .slice(0, 2)
        .map(({ status }) => status?.text)
        .join(),
    ),
  ).toContain('state X=1,state X=2');
});

it('counts a replica’s matching votes', () => {
  expect(stops('pbft-three-phases/same').at(-1)!.says.slice(0, 3)).toEqual([
    '1: X=1, pre-prepared; PREPAREs: 0, needs 2',
    '1: X=1, prepared; PREPAREs: 2',
    '1: X=1, pre-prepared; PREPAREs: 1, needs 2',
  ]);
});

it.each([
  ['two-faces', false],
  ['three', true],
])(
  'shows both stories of the lying primary in "%s", and marks the harm only if there is one',
  (id, isHarmed) => {
    const pbft = protocols.pbft!;
    const { run } = openScenario(
      pbft,
      pbft.scenarios.find((one) => one.id === id)!,
    );
    advance(run, Infinity, 40);
    const displays = run.branch.moments.map(({ index }) => heldIn(run, index));
    const { cell, rival } = displays
      .flatMap(({ shapes }) => shapes[0]?.slots ?? [])
      .find((slot) => slot.rival)!;
    expect(cell!.text).not.toBe(rival!.text);
    expect(cell!.hue).not.toEqual(rival!.hue);
    expect(displays.at(-1)!.says.filter((text) => text.includes('violation'))).toHaveLength(isHarmed ? 2 : 0);
  },
);

it.each(['five-servers', 'vr-primary', 'pbft-three-phases'])(
  'says neither what is newly committed nor how many votes that takes while %s asks',
  (id) => {
    const committedIn = (says: readonly string[]): readonly string[] =>
      says.join().match(/\d+: \S+, committed/g) ?? [];
    const all = stops(id);
    const asking = all.filter(({ marks }) => marks.hidesHints);
    const unseen = asking.flatMap((stop) => {
      const seen = all.slice(0, all.indexOf(stop)).findLast(({ marks }) => !marks.hidesHints);
      return committedIn(stop.says).filter((entry) => !committedIn(seen?.says ?? []).includes(entry));
    });
    const said = asking.flatMap(({ says }) => says).join();
    expect(said).toContain('X=');
    expect(said).not.toMatch(/needs|state|of \d votes/);
    expect(unseen).toEqual([]);
    expect(committedIn(all.flatMap(({ says }) => says))).not.toEqual([]);
  },
);

it('keeps the same arrows while an answer plays and when it rests, but withholds the labels', () => {
  const [moving, resting] = readStops('five-servers/two', (lessonPlayer) => {
    const { lesson, playback } = lessonPlayer;
    const index = playback.stops.indexOf(lessonPlayer.currentStop());
    return [true, false].map(
      (isMoving) => figureMarks(stopView(lesson, playback.stops, { index, isMoving }), lessonPlayer).subject!,
    );
  }).at(-1)!;
  expect(moving!.messages.map(({ message }) => message.to)).toEqual(['S2', 'S4', 'S5', 'C2']);
  expect(moving!.messages).toEqual(resting!.messages);
  expect(moving!.entries).toEqual([]);
});
