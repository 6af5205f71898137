import { describe, expect, it } from 'vitest';
import { paxosEpisode } from '../../../../../tools/testing/paxos-episodes.ts';
import { languageOf } from '../../../../course/lesson/language/script.ts';
import { linksBetween } from '../../../../engine/action.ts';
import { nodeOf } from '../../../../engine/world.ts';
import { openScenario } from '../../../../playback/player/scenario.ts';
import { paxos } from '../../../../protocols/paxos/paxos.ts';
import type { AcceptorState } from '../../../../protocols/paxos/state.ts';
import { act, advance, latest, type Run } from '../../../../simulator/drivers/run.ts';
import { messagesUpTo } from '../../../../simulator/timeline/messages.ts';
import { emptySubject } from '../../../../simulator/timeline/subject.ts';
import { USUAL_FONTS } from '../../../shared/drawing/font-sizes.ts';
import { type Marks, NO_MARKS } from '../../../shared/subject/marks.ts';
import { boardDisplay, type BoardRequest } from './display.ts';

const LAPTOP = { width: 983, height: 400 };
const PHONE = { width: 390, height: 330 };

const boardAt = ({ branch }: Run, index: number, request: Partial<BoardRequest> = {}) =>
  boardDisplay({
    ...{ moment: branch.moments[index]!, branch, viewModel: paxos.viewModel, marks: NO_MARKS },
    ...{ size: LAPTOP, fonts: USUAL_FONTS, time: undefined, quorums: [], isManual: false, ...request },
  })!;
const boardOf = (run: Run, request?: Partial<BoardRequest>) => boardAt(run, latest(run).index, request);
const scenario = (id: string): Run =>
  openScenario(
    paxos,
    paxos.scenarios.find((one) => one.id === id)!,
  ).run;
const episodes = [1, 2, 3, 4].map((seed) => paxosEpisode(seed, seed % 2 ? 3 : 5).run);
const everyMoment = episodes.flatMap((run) => run.branch.moments.map((moment) => ({ run, moment })));

describe.each([LAPTOP, PHONE])('in random runs at $width px', (size) => {
  const boards = everyMoment.map(({ run, moment }) => ({ moment, ...boardAt(run, moment.index, { size }) }));

  it.each([false, true])('every message has one token that bears its name (by hand: %s)', (isManual) => {
    for (const { run, moment } of everyMoment) {
      const tokens = boardAt(run, moment.index, { size, isManual }).lanes.flatMap(({ token }) => token ?? []);
      expect(tokens.flatMap(({ crowd }) => crowd.map(({ id }) => id)).sort()).toEqual(
        moment.world.inFlight.map(({ id }) => id).sort(),
      );
      for (const { face } of tokens) expect(face.lines[0]).toMatch(/Prepare|Promise|Accept|Nack|Decided|Ack/);
    }
  });

  it('no two tokens meet, and none reaches an acceptor or leaves the picture', () => {
    for (const { lanes, layout } of boards) {
      const levels = lanes.map(({ y }) => y).sort((a, b) => a - b);
      for (const [i, y] of levels.slice(1).entries())
        expect(y - levels[i]!).toBeGreaterThanOrEqual(layout.tokenHeight);
      const { at, radius } = layout.places.get('A1')!;
      for (const { token, row } of lanes)
        for (const { x } of token?.crowd[0]!.path ?? []) {
          expect(x - token!.face.width / 2).toBeGreaterThan(0);
          if (row < layout.ring.length) expect(x + token!.face.width / 2).toBeLessThan(at.x - radius + 1);
        }
    }
  });

  it('a row’s filled cell and its bar are what the acceptor stores', () => {
    for (const { moment, ballots, layout } of boards) {
      expect(ballots.right).toBeLessThanOrEqual(size.width);
      for (const id of layout.ring) {
        const { np, na, va } = nodeOf(moment.world, id).state as AcceptorState;
        const stored = ballots.columns.flatMap(({ number, votes }) =>
          votes.flatMap(({ node, kind, cell }) =>
            node === id && kind === 'stored' ? `${cell!.text} ${number}` : [],
          ),
        );
        const columnOf = (n: number) => ballots.columns.findLast(({ number }) => number <= n)!;
        expect(stored).toEqual(na > 0 && columnOf(na).kind !== 'folded' ? [`${va} ${na}`] : []);
        const bar = ballots.promises.find(({ node }) => node === id);
        expect(bar !== undefined).toBe(np > 0);
        if (!bar) continue;
        const { left, width } = columnOf(np);
        expect(ballots.frame.start + bar.width - left).toSatisfy((end: number) => end >= 0 && end < width);
      }
    }
  });

  it('a chosen value is always outlined', () => {
    const chosen = boards.filter(({ moment }) => (moment.history as { chosen: [] }).chosen.length > 0);
    expect(chosen.length).toBeGreaterThan(50);
    for (const { ballots } of chosen)
      expect(ballots.columns.map(({ outcome }) => outcome)).toContain('chosen');
  });
});

it('shows a phone every stored vote while the reader delivers the messages', () => {
  const stored = ({ ballots }: ReturnType<typeof boardAt>) =>
    ballots.columns.flatMap(({ votes }) => votes.filter(({ kind }) => kind === 'stored')).length;
  const run = scenario('9001');
  const language = languageOf(paxos);
  const lines = [
    'drop all',
    'restart P1',
    'retry P1',
    'prepare P1 with A1 A2 A4',
    'accept P1 with A4',
    'drop all',
  ].concat(['retry P2', 'prepare P2 with A1 A2 A5', 'accept P2 with A5', 'drop all', 'retry P1']);
  for (const text of lines) {
    const line = language.action(text, { nodes: latest(run).world.setup.cluster.ids });
    if (!line.ok) throw new Error(line.message);
    line.play(run, 0);
  }
  expect(stored(boardOf(run, { size: PHONE }))).toBeLessThan(5);
  expect(stored(boardOf(run, { size: PHONE, isManual: true }))).toBe(5);
});

it('writes a value whole in a very low row', () => {
  const { ballots } = boardOf(scenario('9001'), { size: { width: 540, height: 180 } });
  expect(ballots.columns[0]!.votes.flatMap(({ cell }) => cell?.text ?? [])).toEqual(['cat', 'cat', 'cat']);
});

it('keeps a message in its lane while it travels', () => {
  for (const run of episodes.filter(({ branch }) => branch.moments[0]!.world.nodes.length < 8)) {
    const levels = new Map<number, number>();
    for (const { index } of run.branch.moments)
      for (const { y, travelers } of boardAt(run, index, { size: { width: 983, height: 700 } }).lanes)
        for (const { token } of travelers) {
          if (token) expect(levels.get(token.id) ?? y).toBe(y);
          if (token) levels.set(token.id, y);
        }
  }
});

it('folds the ballots of a long duel, and keeps the highest open', () => {
  const run = scenario('duellists');
  advance(run, 3000);
  const highest = paxos.viewModel.ledger!(latest(run).world, latest(run).history)!.rows[0]!.epoch.number;
  expect(highest).toBeGreaterThan(50);
  for (const size of [LAPTOP, PHONE]) {
    const { columns } = boardOf(run, { size }).ballots;
    expect([columns[0]!.kind, columns.at(-1)!.kind, columns.at(-1)!.number]).toEqual([
      'folded',
      'open',
      highest,
    ]);
    expect(columns.length).toBeLessThan(6);
  }
});

it('draws the adoption from the reported vote to the proposal', () => {
  const run = scenario('9001');
  while (!boardOf(run).ballots.columns.at(-1)!.proposal) advance(run, Infinity, 1);
  const { ballots, layout } = boardOf(run);
  const [first, second] = ballots.columns;
  const [{ path }] = ballots.adoptions as [(typeof ballots.adoptions)[0]];
  expect(second!.proposal).toMatchObject({ why: 'adopts', cell: { text: 'cat' } });
  expect(path[0]!.x).toBe(first!.left + first!.x);
  expect(Math.abs(path[0]!.y - layout.places.get('A3')!.at.y)).toBeLessThan(layout.frame.rowHeight / 2);
});

it('breaks a cut link at its node’s stem, in its acceptor’s row', () => {
  const run = scenario('three');
  act(run, { kind: 'cut', links: linksBetween(['P1'], ['A2']) });
  const { links, layout, groups } = boardOf(run);
  expect(links).toMatchObject([{ row: 1, links: [{ from: 'P1', to: 'A2', cut: 'both' }] }]);
  expect(links[0]!.links[0]!.gap[0]!.x - layout.places.get('P1')!.at.x).toBe(3);
  expect(groups).toHaveLength(1);
});

describe('in a lesson', () => {
  const run = scenario('9001');
  const { index } = latest(run);
  const about = (subject: object, marks?: Partial<Marks>): Partial<BoardRequest> => ({
    marks: { ...NO_MARKS, subject: { ...emptySubject(index), isNamed: true, ...subject }, ...marks },
    time: latest(run).world.now,
  });

  it('hides the choice and the counts while a question is open', () => {
    const { ballots } = boardOf(run, about({}, { hidesHints: true }));
    expect([ballots.feet, ballots.columns.flatMap(({ outlines }) => outlines)]).toEqual([[], []]);
    expect(boardOf(run, about({})).ballots.feet.map(({ text }) => text)).toEqual(['3 of 5: chosen']);
  });

  it('dims the rows that a proposer has not heard from', () => {
    const messages = latest(run).world.inFlight.map((message) => ({ message, sent: latest(run) }));
    const { promises } = boardOf(run, about({ observer: 'P2', messages })).ballots;
    expect(promises.flatMap(({ node, isUnheard }) => (isUnheard ? node : []))).toEqual(['A1', 'A2']);
  });

  it('outlines each named quorum in the phase that it belongs to', () => {
    const idsOf = (type: string, to: string) =>
      messagesUpTo(run.branch, index).flatMap(({ message }) =>
        message.body.type === type && message.to === to ? message.id : [],
      );
    const quorums = [
      { members: ['A1', 'A2', 'A3'], label: 'chose', messages: idsOf('Accepted', 'P1') },
      { members: ['A3', 'A4', 'A5'], label: 'asked', messages: idsOf('Promise', 'P2') },
    ];
    const { ballots } = boardOf(run, about({ quorums }));
    const [chose, asked] = ballots.quorums;
    expect(chose!.left + chose!.width).toBe(ballots.columns[0]!.left + ballots.columns[0]!.width);
    expect(asked!.left).toBe(ballots.columns[1]!.left);
  });

  it.each([LAPTOP, PHONE, { width: 180, height: 260 }])(
    'finds a place for every note at $width px',
    (size) => {
      const nodes = ['P2', 'A1', 'A3'].map((node) => ({ node, label: `a few words on ${node}` }));
      const { labels, beside, below } = boardOf(run, { ...about({ nodes }), size }).notes;
      const written = [...labels, ...beside, ...below].map(({ text }) => text.replace('\n', ' '));
      expect(written.map((text) => text.slice(-2)).sort()).toEqual(['A1', 'A3', 'P2']);
    },
  );
});
