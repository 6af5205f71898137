import { describe, expect, it } from 'vitest';
import { playLines } from '../../../../../tools/testing/scenes.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { act, latest, startRun } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { emptySubject } from '../../../../simulator/timeline/subject.ts';
import { annotationsOf } from '../../../shared/arrows/annotations.ts';
import { overlaps } from '../../../shared/arrows/placement.ts';
import { COUNT_LINE } from '../../../shared/logs/copies.ts';
import { NO_MARKS } from '../../../shared/subject/marks.ts';
import { flightsOf } from '../flights.ts';
import { arcFigure } from './arcs.ts';
import { linksOf } from './broken-links.ts';
import { logsDisplay, type LogsDisplay, type LogsRequest } from './display.ts';
import { waitingTokens } from './queue.ts';

const [LAPTOP, PHONE] = [
  { width: 830, height: 440 },
  { width: 390, height: 280 },
];

function after(lines: readonly string[], server = 5) {
  const run = startRun(raft, setupOf(raft, { nodes: { server, client: 2 }, held: true }));
  playLines(run, ['elect S1', 'settle', ...lines]);
  const source = { moment: latest(run), branch: run.branch, facts: raft.facts, viewModel: raft.viewModel };
  return {
    ...source,
    show: (size = LAPTOP, more: Partial<LogsRequest> = {}) =>
      logsDisplay({ ...source, size, marks: NO_MARKS, ...more }),
  };
}

const writes = (first: number, last: number, leader = 'S1') =>
  Array.from({ length: last - first + 1 }, (_, i) => [`write X=${first + i} to ${leader}`, 'settle']).flat();
const unfolded = ({ columns }: LogsDisplay) =>
  columns.flatMap(({ first, last }) => (first === last ? first : []));
const textsOf = ({ rows }: LogsDisplay, node: string) =>
  rows.find(({ id }) => id === node)!.slots.flatMap(({ cells }) => cells.map(({ text }) => text));

describe.each([LAPTOP, PHONE])('$width px wide', (size) => {
  it('shows the end of every log, also that of a server which crashed long ago', () => {
    const display = after([...writes(1, 3), 'crash S4', ...writes(4, 30)]).show(size);
    expect(textsOf(display, 'S4')).toEqual(['X=3']);
    expect(textsOf(display, 'S1').at(-1)).toBe('X=30');
    expect(display.columns.map(({ first }) => first)).toEqual([
      1,
      ...display.columns.slice(0, -1).map(({ last }) => last + 1),
    ]);
    expect(display.right).toBeLessThanOrEqual(size.width);
  });

  it('shows the first disagreement, however long the logs have grown since', () => {
    const split = ['partition S1 S2 | S3 S4 S5 C1 C2', 'write Y=1 to S1', 'write Y=2 to S1', 'elect S3'];
    const display = after([...writes(1, 12), ...split, ...writes(13, 40, 'S3')]).show(size);
    expect(unfolded(display)).toEqual(expect.arrayContaining([13, 40]));
    expect([textsOf(display, 'S2'), textsOf(display, 'S4')]).toEqual([
      expect.arrayContaining(['Y=1']),
      expect.arrayContaining(['X=13']),
    ]);
  });

  it('has a green region behind exactly the copies of committed entries', () => {
    const { rows, region } = after([...writes(1, 1), 'crash S3', ...writes(2, 2), 'write X=3 to S1']).show(
      size,
    );
    const green = rows.map(({ top, height, slots }) =>
      slots
        .filter(({ left, width }) =>
          region.some((piece) =>
            overlaps(
              { x: left + width / 2, y: top + height / 2, width: 2, height: 2 },
              { ...piece, x: piece.left + piece.width / 2, y: piece.top + piece.height / 2 },
            ),
          ),
        )
        .map(({ index }) => index),
    );
    expect(green).toEqual([[1, 2], [1, 2], [1], [1, 2], [1, 2]]);
  });

  it('draws one empty column after the longest log, and larger cells while the logs are short', () => {
    const [empty, short, long] = [0, 2, 30].map((count) => after(writes(1, count)).show(size));
    expect([empty!, short!].map(unfolded)).toEqual([[1], [1, 2, 3]]);
    expect(long!.columns.at(-1)!.last).toBeLessThanOrEqual(31);
    expect(short!.columns[0]!.width).toBe(empty!.columns[0]!.width);
    expect(short!.columns[0]!.width).toBeGreaterThan(1.3 * long!.columns.at(-1)!.width);
  });

  it.each([3, 5, 9])('queues the waiting messages of %i servers in the rows of their receivers', (count) => {
    const run = after(['write X=1 to S1', 'timeout S2', 'timeout S3'], count);
    const { layout } = run.show(size, { hasQueues: true });
    const figure = arcFigure(layout, raft.viewModel, true);
    const annotations = annotationsOf(NO_MARKS, 0, flightsOf(run.moment.world, figure), figure);
    const nodes = [...layout.places.values()].map(({ at, radius }) => ({
      ...at,
      width: 2 * radius,
      height: 2 * radius,
    }));
    const frame = { width: layout.widths.arcs[1], height: layout.height };
    const tokens = waitingTokens(annotations, nodes, { frame, taken: [] }, 12);
    expect(tokens.flatMap(({ crowd }) => crowd)).toHaveLength(3 * (count - 1));
    for (const [i, { at, face, crowd }] of tokens.entries()) {
      const row = layout.heights.rows[layout.ring.indexOf(crowd[0]!.to)]!;
      expect(Math.abs(at.y - row.top - row.height / 2)).toBeLessThan(row.height / 2);
      const others = [...nodes, ...tokens.slice(i + 1).map((other) => ({ ...other.at, ...other.face }))];
      expect(others.filter((other) => overlaps(other, { ...at, ...face }))).toEqual([]);
    }
  });
});

describe('the count of copies', () => {
  const split = ['partition S1 S2 C1 | S3 S4 S5 C2', 'write Y=1 to S1', 'settle'];
  const countsIn = ({ counts }: LogsDisplay) =>
    counts.map(({ index, entries }) => [
      index,
      ...entries.map(({ count, isCommitted }) => `${count}${isCommitted ? ' committed' : ''}`),
    ]);

  it('stands below the newest entry, and below those that some server lacks', () => {
    const display = after([...writes(1, 2), 'crash S3', ...writes(3, 3), 'write X=4 to S1']).show();
    expect(countsIn(display)).toEqual([
      [3, '4 committed'],
      [4, '1'],
    ]);
    expect(display.counts[0]!.left).toBe(display.columns[2]!.left);
    expect(display.countsTop + COUNT_LINE).toBeLessThanOrEqual(display.keyTop);
    expect(countsIn(after(writes(1, 2)).show())).toEqual([[2, '5 committed']]);
  });

  it('stands above the notes that have no room beside their rows', () => {
    const quorums = [{ members: ['S1', 'S2'], says: 'S1 leads term 1', decides: true }];
    const display = after(writes(1, 1), 3).show({ width: 358, height: 380 }, { quorums });
    expect([display.counts.length, display.below.length]).toEqual([1, 1]);
    expect(display.countsTop + COUNT_LINE).toBeLessThanOrEqual(display.belowTop);
  });

  it('counts each of two entries at one index', () => {
    const display = after([...split, 'elect S3', ...writes(1, 1, 'S3')]).show();
    expect(countsIn(display)).toEqual([[1, '2', '3 committed']]);
  });

  it('is left out while a question is open', () => {
    expect(after(split).show(LAPTOP, { marks: { ...NO_MARKS, hidesHints: true } }).counts).toEqual([]);
  });
});

it('fills most of the height with three servers, which are larger than five', () => {
  const [three, five] = [3, 5].map((count) => after(writes(1, 1), count).show());
  const { rows } = three!.layout.heights;
  expect(rows.at(-1)!.top + rows.at(-1)!.height - rows[0]!.top).toBeGreaterThan(0.8 * LAPTOP.height);
  expect(three!.layout.places.get('S1')!.radius).toBeGreaterThan(five!.layout.places.get('S1')!.radius);
});

it('moves no entry for most appends to a long log', () => {
  const run = after(writes(1, 30));
  const lefts = run.branch.moments.map((moment) => unfolded(run.show(LAPTOP, { moment }))[0]);
  expect(new Set(lefts).size).toBeLessThan(16);
});

it('narrows the columns before it folds any, so that Figure 7 is whole', () => {
  const run = startRun(raft, setupOf(raft, { nodes: { server: 7, client: 1 }, held: true }));
  const logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'];
  for (const [i, log] of logs.entries()) {
    const entries = Array.from(log, (term) => `${term}:x`).join(' ');
    act(run, { kind: 'given', node: `S${i + 1}`, text: `follower term 7 : ${entries}` });
  }
  const source = { moment: latest(run), branch: run.branch, facts: raft.facts, viewModel: raft.viewModel };
  const display = logsDisplay({ ...source, size: LAPTOP, marks: NO_MARKS });
  expect(unfolded(display).slice(0, 12)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
  expect(display.right).toBeLessThanOrEqual(LAPTOP.width);
});

it('unfolds earlier entries on request, and keeps the end in sight', () => {
  expect(unfolded(after(writes(1, 30)).show(LAPTOP, { from: 9 }))).toEqual(
    expect.arrayContaining([9, 10, 11, 30]),
  );
});

it('gathers the sides of a partition, with each client beside its own', () => {
  const run = after(['partition S2 S4 C1 | S1 S3 S5 C2']);
  const { layout } = run.show();
  expect(layout.ring).toEqual(['S1', 'S3', 'S5', 'S2', 'S4']);
  expect(['C2', 'C1'].map((id) => layout.places.get(id)!.at.y > layout.partitionYs[0]!)).toEqual([
    false,
    true,
  ]);
  expect(linksOf(run.moment.world, layout)).toEqual([]);
});

it('draws a cut link that divides nothing, and the links of a server that is pointed at', () => {
  const run = after(['cut S1 -> S3']);
  const ends = (open?: string[]) =>
    linksOf(run.moment.world, run.show().layout, open).map(({ from, to, cut }) => `${from} ${to} ${cut}`);
  expect(ends()).toEqual(['S1 S3 there']);
  expect(ends([])).toHaveLength(10);
  expect(ends(['S5'])).toHaveLength(7);
});

it('keeps the servers and the columns in place during a step, whatever is said beside them', () => {
  const run = after(writes(1, 4));
  const step = { from: 0, to: run.moment.index };
  const nodes = [{ node: 'S2', label: 'has everything' }];
  const places = [run.branch.moments[1]!, run.moment].map((moment) => {
    const marks = { ...NO_MARKS, step, subject: { ...emptySubject(run.moment.index), nodes } };
    const { layout, columns } = run.show(PHONE, { moment, marks });
    return [[...layout.places.values()], columns];
  });
  expect(places[0]).toEqual(places[1]);
});

it('hides what is committed while a question is open', () => {
  const { region, rows } = after(writes(1, 2)).show(LAPTOP, { marks: { ...NO_MARKS, hidesHints: true } });
  expect(region).toEqual([]);
  expect(rows.flatMap(({ slots }) => slots.map(({ says }) => says)).join()).not.toContain('committed');
});

it('keeps its columns within the picture, however narrow that is', () => {
  for (const count of [2, 3, 12]) {
    const { show } = after(writes(1, count), 3);
    for (let width = 190; width < 260; width += 3.5)
      expect(show({ width, height: 300 }).right, `${count} entries in ${width} px`).toBeLessThanOrEqual(
        width,
      );
  }
});

it('shows the values in rows that are too low for a term above each', () => {
  const low = after(writes(1, 6)).show({ width: 300, height: 190 });
  expect(textsOf(low, 'S1').at(-1)).toBe('X=6');
});
