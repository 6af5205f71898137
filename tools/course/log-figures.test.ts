/** As the main picture, the logs show the message that the lesson is talking about, and fit their frame. */
import { describe, expect, it } from 'vitest';
import { stopMarks } from '../../src/app/stop/stop-marks.ts';
import { currentStopView } from '../../src/playback/player/stop-view.ts';
import { completeViewModel } from '../../src/views/shared/drawing/complete-view-model.ts';
import { logsDisplay } from '../../src/views/figures/network/logs/display.ts';
import { exchangeShape } from '../../src/views/figures/network/logs/exchange-shape.ts';
import { exchangeAt } from '../../src/views/figures/network/logs/exchange.ts';
import { rowHeights } from '../../src/views/figures/network/logs/row-heights.ts';
import { protocols } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';

const viewModels = {
  raft: await completeViewModel(protocols.raft!.viewModel),
  vr: protocols.vr!.viewModel,
  paxos: protocols['multi-paxos']!.viewModel,
};

function stops(path: string, more = {}) {
  const viewModel = viewModels[path.split('-')[0] as keyof typeof viewModels];
  return readStops(path, (lessonPlayer) => {
    const { player, store } = lessonPlayer;
    const marks = stopMarks(currentStopView(lessonPlayer), lessonPlayer, store.getState().stopIndex);
    const moment = player.moment();
    return {
      ...{ moment, viewModel, marks },
      facts: player.protocol.facts,
      branch: player.run().branch,
      exchange: exchangeAt(player.run().branch, moment.index, viewModel, {
        ...marks,
        hidesHints: false,
        ...more,
      }),
    };
  });
}

/** Each stop's exchange in words. */
const told = (path: string, more = {}): readonly string[] =>
  stops(path, more).map(({ exchange }) => {
    if (!exchange) return 'nothing';
    const { request, reply } = exchange;
    const { from, to, body } = request.message;
    const outcomes = [request.outcome?.text ?? 'in flight', reply?.outcome?.text].filter(Boolean);
    return `${body.type} ${from}->${to} at ${request.index}: ${outcomes.join('; ')}`;
  });

describe('the message in the logs', () => {
  it('follows the search for a matching entry', () => {
    expect([...new Set(told('raft-log-repair/short'))]).toEqual([
      'AppendEntries S1->S4 at 6: in flight',
      'AppendEntries S1->S4 at 6: no entry 6; nextIndex 7 → 6',
      'AppendEntries S1->S4 at 5: no entry 5; nextIndex 6 → 5',
      'AppendEntries S1->S4 at 4: match; nextIndex 5 → 8',
    ]);
  });

  it('is the retry in flight while a question about it is open', () => {
    expect(
      stops('raft-log-repair/conflict', { hidesHints: true }).map(({ exchange }) => exchange?.request),
    ).toContainEqual(expect.objectContaining({ index: 5, deliveredAt: undefined }));
  });

  it('names both terms of a conflict', () => {
    expect(told('raft-log-repair/conflict')).toContain('AppendEntries S1->S3 at 6: term 2, not 3');
  });

  it('turns to the new follower as soon as the stop begins', () => {
    const [atStart] = readStops('raft-log-repair/conflict', (lessonPlayer) => {
      const marks = stopMarks(
        currentStopView(lessonPlayer),
        lessonPlayer,
        lessonPlayer.store.getState().stopIndex,
      );
      return [true, false].map(
        (isPlaying) =>
          exchangeAt(lessonPlayer.playback.branch, marks.stop!.from, viewModels.raft, { ...marks, isPlaying })
            ?.request,
      );
    });
    expect(atStart!.map((request) => [request?.message.to, request?.outcome])).toEqual([
      ['S3', undefined],
      ['S3', undefined],
    ]);
  });

  it('compares the last entries in an election, and is gone after a crash', () => {
    const all = told('raft-diverging-logs/nap');
    expect(all).toContainEqual(
      expect.stringMatching(/^RequestVote S3->S\d at 3: up to date.*S3 is elected$/),
    );
    expect(all[0]).toBe('nothing');
  });

  it('leaves a round of messages to the arcs', () => {
    expect(told('vr-primary/prepare')).toEqual(['nothing', 'nothing']);
  });

  it('shows the order check of VR and the ballot check of Multi-Paxos', () => {
    expect(told('vr-primary', { subject: undefined })).toContain(
      'Prepare S1->S2 at 2: next in order; commit-number 1 → 2',
    );
    expect(told('vr-back-from-nothing/gap')).toContainEqual(
      expect.stringMatching(/^Prepare S1->S2 at \d+: no entry/),
    );
    expect(told('paxos-multi/round', { subject: undefined })).toContain(
      'Accept S1->S2 at 2: ballot 1 ≥ promised 1; S1 learns that it is chosen',
    );
  });

  it.each([330, 390, 660, 900])('has its entry and its card in view in Figure 7, %i px wide', (width) => {
    const shown = ['raft-six-followers', 'raft-one-term-back']
      .flatMap((id) => stops(id))
      .filter(({ exchange }) => exchange);
    expect(shown.length).toBeGreaterThan(10);
    for (const { exchange, ...run } of shown) {
      const { request } = exchange!;
      const { columns } = logsDisplay({ ...run, exchange, size: { width, height: 400 } });
      const shape = exchangeShape(request, columns, width, 160);
      const left = shape.side === 'left' ? shape.edge - 160 : shape.edge;
      expect(shape.from.isShown || request.index === 0).toBe(true);
      expect(left).toBeGreaterThanOrEqual(0);
      expect(left + 160).toBeLessThanOrEqual(width);
    }
  });
});

it.each([
  [5, 330, 240],
  [5, 490, 180],
  [5, 390, 300],
  [7, 390, 300],
  [7, 660, 240],
  [3, 900, 700],
  [7, 900, 700],
])('%i rows and any message fit %i × %i px without changing their order', (count, width, height) => {
  const rows = Array.from({ length: count }, (_, i) => i);
  for (const from of rows)
    for (const to of rows.filter((row) => row !== from)) {
      const heights = rowHeights({ width, height }, count, [from, to]);
      expect(heights.ends).toEqual([from, to]);
      const strips = [...heights.rows, heights.card, heights.outcome].toSorted((a, b) => a.top - b.top);
      expect(strips.filter((strip) => heights.rows.includes(strip as never))).toEqual(heights.rows);
      for (const [i, { top, height: own }] of strips.entries())
        expect(top + own).toBeLessThanOrEqual(strips[i + 1]?.top ?? height);
    }
});
