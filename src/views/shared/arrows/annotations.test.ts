/** Lost messages can be read: beside their replacements, also where several pairs leave one node, and at a one-way cut. */
import { expect, it } from 'vitest';
import { playLines } from '../../../../tools/testing/scenes.ts';
import { raft } from '../../../protocols/raft/raft.ts';
import { latest, startRun } from '../../../simulator/drivers/run.ts';
import { setupOf } from '../../../simulator/drivers/setup.ts';
import { endOf, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import { emptySubject } from '../../../simulator/timeline/subject.ts';
import { campLayout } from '../../figures/camp/layout.ts';
import { campFigure } from '../../figures/camp/messenger-shape.ts';
import { networkFigure } from '../../figures/network/flight-shape.ts';
import { flightsOf } from '../../figures/network/flights.ts';
import { networkLayout } from '../../figures/network/layout.ts';
import { overlayParts } from '../../figures/network/overlay-parts.ts';
import { networkDisplay } from '../../figures/network/display.ts';
import { between, direction, moved } from '../drawing/geometry.ts';
import { NO_MARKS } from '../subject/marks.ts';
import { annotationsOf } from './annotations.ts';
import { arrangeFigure } from './arrangement.ts';
import { crosses } from './on-path.ts';
import { overlaps } from './placement.ts';

const run = startRun(raft, setupOf(raft, { nodes: { server: 5, client: 0 } }));
playLines(run, ['elect S1', 'settle', 'write X=1 to S1', 'drop all', 'beat S1', 'settle']);
const { index, world } = latest(run);
const { cluster } = world.setup;
const frame = { width: 820, height: 420 };
const FIGURES = {
  network: networkFigure(raft.viewModel, networkLayout(frame.width, frame.height, cluster), []),
  camp: campFigure(raft.viewModel, campLayout(frame.width, frame.height, cluster.ids, false), undefined),
};

function drawn(figure: keyof typeof FIGURES, pairs: number) {
  const messages = cluster.ids.slice(1, 1 + pairs).flatMap((to) =>
    messagesUpTo(run.branch, index)
      .filter(({ message }) => message.from === 'S1' && message.to === to)
      .filter((one, i, all) => endOf(one.ended!) === 'lost' || i === all.length - 1)
      .map((one) => ({ ...one, label: endOf(one.ended!) === 'lost' ? 'lost' : 'sent again' })),
  );
  const marks = { ...NO_MARKS, subject: { ...emptySubject(index), isNamed: true, messages } };
  const annotations = annotationsOf(marks, index, [], FIGURES[figure]);
  return arrangeFigure({ frame, nodes: [], texts: [], movable: [] }, annotations, world.now, 13).resting!;
}

it.each(
  (['network', 'camp'] as const).flatMap((figure) => [1, 2, 3].map((pairs) => [figure, pairs] as const)),
)('the %s keeps %i such pairs apart', (figure, pairs) => {
  const { trails, labels } = drawn(figure, pairs);
  const lost = trails.filter(({ state }) => state === 'lost');
  expect([trails.length, lost.length]).toEqual([2 * pairs, pairs]);
  expect(new Set(labels.map(({ text }) => text).filter(Boolean))).toEqual(new Set(['lost', 'sent again']));
  for (const { id, path } of lost) {
    const cross = { ...path.at(-1)!, width: 12, height: 12 };
    expect(trails.filter((other) => other.id !== id && crosses(cross, other.path))).toEqual([]);
    expect(labels.filter((label) => overlaps(label, cross))).toEqual([]);
  }
  for (const label of labels) {
    const others = trails.filter((trail) => trail.labels[0]!.text !== label.text);
    expect(others.filter(({ path, missed }) => crosses(label, path) || crosses(label, missed))).toEqual([]);
  }
});

it.each([
  ['S1', 'S2'],
  ['S2', 'S1'],
])('leaves the mark of a cut from %s to %s uncovered', (from, to) => {
  const cut = startRun(raft, setupOf(raft, { nodes: { server: 3, client: 0 } }));
  playLines(cut, [`elect ${to}`, 'settle', `cut ${from} -> ${to}`, `write X=1 to ${to}`, 'settle']);
  const now = latest(cut);
  const layout = networkLayout(frame.width, frame.height, now.world.setup.cluster);
  const display = networkDisplay(now.world, raft.viewModel, layout, []);
  const messages = [from, to].map((sender) => ({
    ...messagesUpTo(cut.branch, now.index).findLast(
      ({ message }) => message.from === sender && [from, to].includes(message.to),
    )!,
    label: sender,
  }));
  const marks = { ...NO_MARKS, subject: { ...emptySubject(now.index), isNamed: true, messages } };
  const { labels } = arrangeFigure(
    { frame, nodes: [], texts: [], ...overlayParts(display, [], layout, { scale: 1, smallest: 13 }, false) },
    annotationsOf(marks, now.index, [], networkFigure(raft.viewModel, layout, [])),
    now.world.now,
    13,
  ).resting!;
  const [a, b] = [layout.places.get(from)!.at, layout.places.get(to)!.at];
  const mark = [0, -12].map((by) => ({
    ...moved(between(a, b, 0.5), direction(a, b), by),
    width: 18,
    height: 18,
  }));
  expect(labels.map(({ text }) => text)).toEqual(expect.arrayContaining([from, to]));
  expect(labels.filter((label) => mark.some((part) => overlaps(label, part)))).toEqual([]);
});

function afterWrites(lines: readonly string[]) {
  const own = startRun(raft, setupOf(raft, { nodes: { server: 5, client: 0 } }));
  playLines(own, ['elect S1', 'settle', ...lines]);
  const moment = latest(own);
  const records = messagesUpTo(own.branch, moment.index);
  const marksOf = (messages: typeof records) => ({
    ...NO_MARKS,
    subject: { ...emptySubject(moment.index), isNamed: true, messages },
    isLeftOut: () => false,
  });
  return { moment, records, marksOf };
}

it.each([
  [['write X=1 to S1'], 0],
  [['write X=1 to S1', 'timeout S5'], 7],
])('after %j, %i unnamed messages rest as dots, and none vanishes', (lines, dots) => {
  const { moment, records, marksOf } = afterWrites(lines);
  const named = records.filter(
    ({ message, ended }) => !ended && message.from === 'S1' && message.to === 'S2',
  );
  const flights = flightsOf(moment.world, FIGURES.network);
  const { tokens } = annotationsOf(marksOf(named), moment.index, flights, FIGURES.network);
  expect([tokens.length, tokens.filter(({ isDot }) => isDot).length]).toEqual([flights.length, dots]);
});

it('draws no cross on the break of a cut link', () => {
  const { moment, records, marksOf } = afterWrites(['cut S1 -> S2', 'write X=1 to S1', 'settle']);
  const lost = records.filter(({ message }) => message.lost === 'cut');
  const atBreak = (isBroken: boolean) =>
    annotationsOf(marksOf(lost), moment.index, [], {
      ...FIGURES.network,
      isBroken: () => isBroken,
    }).trails.some(({ isAtBreak }) => isAtBreak);
  expect([atBreak(true), atBreak(false)]).toEqual([true, false]);
});
