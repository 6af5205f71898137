/** The figures of the Paxos, foundations and generals lessons show what their text says. */
import { expect, it } from 'vitest';
import { quorumsAt } from '../../src/views/shared/subject/quorums-at.ts';
import { parsed, play } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';
import { lessonsOnFile } from './lessons-on-file.ts';

/** The state at each stop of `lesson/step`, or of a whole lesson. */
function stops(path: string, side: 'player' | 'beside' = 'player') {
  return readStops(path, (lessonPlayer, step) => {
    const player = lessonPlayer[side];
    if (!player) return [];
    const { protocol } = player;
    const { viewModel } = protocol;
    const moment = player.moment();
    const { world, history } = moment;
    const ledger = viewModel.ledger?.(world, history);
    return {
      step,
      tones: quorumsAt(viewModel, player.run().branch, moment.index).map(({ tone = 'ok' }) => tone),
      outlines: quorumsAt(viewModel, player.run().branch, moment.index),
      ledger,
      rows: (ledger?.rows ?? []).map((row) => ({ ...row, violates: row.violates === true })),
      glyphs: world.inFlight.map((message) => viewModel.messageDisplay(message, world).glyph),
      routes: world.inFlight.map(({ from, to }) => `${from} ${to}`),
    };
  }).flat();
}
const last = (...where: Parameters<typeof stops>) => stops(...where).at(-1)!;

it('outlines a quorum in red only if its decision is at fault', () => {
  expect(last('paxos-two-leaders/dog', 'beside').tones).toEqual(['ok']);
  expect(last('paxos-two-leaders/broken', 'beside').tones).toEqual(['bad']);
  expect(stops('paxos-why-every-rule/promise', 'beside')[2]!.tones).toContain('bad');
  expect(last('shuttle/four').tones).toEqual(['ok']);
  expect(last('shuttle/second').tones).toEqual(['bad']);
});

it('marks the ballot that chooses a second value in the ledger', () => {
  const conflicts = (side: 'player' | 'beside') =>
    last('paxos-two-leaders/broken', side).rows.map((row) => row.violates);
  expect([conflicts('player'), conflicts('beside')]).toEqual([
    [false, false, false],
    [true, false, false],
  ]);
});

it('marks the ballot that was chosen against a promise, and says why', () => {
  const { rows, ledger } = stops('paxos-why-every-rule/promise', 'beside')[2]!;
  expect(rows.map((row) => row.violates)).toEqual([false, true]);
  expect(ledger?.says).toBe('cat is chosen in ballot 1, but A1 and A2 accepted it after promising 2.');
});

const FORGOTTEN_PROMISE = `---
protocol: paxos
cluster:
  nodes: [P1, P2, A1, A2, A3, L1]
---

## A forgotten promise

A1 promises ballot 2, reboots and accepts ballot 1.
=> switch off PSW-DISK
=> propose cat by P1
=> prepare P1 with A1 A2
=> propose dog by P2
=> prepare P2 with A1 A2
=> crash A1
=> restart A1
=> A1 A3 receive Accept from P1
`;

it('names only the acceptor that forgot its promise in a crash', () => {
  const lessonPlayer = play(parsed(FORGOTTEN_PROMISE));
  lessonPlayer.go(0, false);
  const { player } = lessonPlayer;
  const ledger = player.protocol.viewModel.ledger!(player.moment().world, player.moment().history);
  expect(ledger?.rows.map((row) => row.violates)).toEqual([undefined, true]);
  expect(ledger?.says).toBe('cat is chosen in ballot 1, but A1 accepted it after promising 2.');
});

it.each(lessonsOnFile().flatMap(({ id }) => (id.startsWith('paxos-') ? [id] : [])))(
  '%s outlines a chosen value whenever the ledger has one, in the same color',
  (id) => {
    for (const { step, ledger, rows, outlines } of [...stops(id), ...stops(id, 'beside')]) {
      if (!ledger) continue;
      const drawn = outlines.filter(({ tone }) => tone !== 'accent');
      expect(drawn.length, step.id).toBe(rows.some(({ chosen }) => chosen) ? 1 : 0);
      for (const { says, tone } of drawn)
        expect(
          rows.find(({ epoch }) => new RegExp(`ballot ${epoch.number}:`).test(says)),
          step.id,
        ).toMatchObject({ chosen: true, violates: tone === 'bad' });
    }
  },
);

it('keeps the outline of a chosen value that an acceptor has overwritten', () => {
  expect(stops('paxos-two-leaders/third', 'beside')[0]!.outlines).toMatchObject([
    { members: ['A2', 'A3'], says: 'ballot 2: dog remains chosen' },
  ]);
});

it('has no first phase while Paxos is being derived', () => {
  for (const { step, ledger } of stops('paxos-one-acceptor').filter((stop) => stop.step.id !== 'ask')) {
    expect(ledger!.phases, step.id).toHaveLength(1);
    expect(ledger!.quorums + ledger!.says).not.toMatch(/phase/i);
  }
});

it('gives each use of a ballot number a column of its own', () => {
  const { rows } = stops('paxos-duel/unique')[1]!;
  expect(
    rows.map(({ epoch, by, proposal, chosen, violates }) => [
      epoch.number,
      by,
      proposal?.value,
      chosen,
      violates,
    ]),
  ).toEqual([
    [1, 'P2', 'dog', true, true],
    [1, 'P1', 'cat', true, false],
  ]);
});

it('shows the value that FloodSet relays', () => {
  expect(stops('deciding-in-rounds/chain')[1]!.glyphs).toEqual(['10']);
});

it('shows the reports of the inner vote while its question is open', () => {
  expect(stops('generals-seven/lists')[1]!.routes.toSorted()).toEqual(['L3 L1', 'L4 L1', 'L5 L1']);
});
