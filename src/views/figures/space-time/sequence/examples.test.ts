/** What the sequence diagram shows of particular runs. */
import { describe, expect, it } from 'vitest';
import { defineProtocol, rulesFor, send, set } from '../../../../api/index.ts';
import { act, advance, latest, type Run, startRun, tick } from '../../../../simulator/drivers/run.ts';
import { setupOf } from '../../../../simulator/drivers/setup.ts';
import { partitionLinks } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { languageOf } from '../../../../course/lesson/language/script.ts';
import { benOr } from '../../../../protocols/consensus/ben-or.ts';
import { generals } from '../../../../protocols/generals/generals.ts';
import { paxos } from '../../../../protocols/paxos/paxos.ts';
import { pbft } from '../../../../protocols/pbft/pbft.ts';
import { raft } from '../../../../protocols/raft/raft.ts';
import { emptySubject, type Subject } from '../../../../simulator/timeline/subject.ts';
import { between, distanceToSegment } from '../../../shared/drawing/geometry.ts';
import { describeSequence } from './description.ts';
import { labelsOf } from './labels.ts';
import { DOT, resting } from './rest.ts';
import { type SequenceOptions, type SequenceDisplay, sequenceDisplay } from './display.ts';
import { tracesAt } from './stretch.ts';

function play(run: Run, text: string): void {
  const line = languageOf(run.protocol).action(text, { nodes: latest(run).world.setup.cluster.ids });
  if (!line.ok) throw new Error(line.message);
  line.play(run, 0);
}

function played(
  protocol: Protocol,
  nodes: Readonly<Record<string, number>>,
  ...lines: readonly string[]
): Run {
  const network = { latencyMin: 10, latencyMax: 10 };
  const run = startRun(protocol, setupOf(protocol, { nodes, network, held: protocol !== raft }));
  for (const line of lines) play(run, line);
  return run;
}

const displayOf = (run: Run, more: Partial<SequenceOptions> = {}): SequenceDisplay =>
  sequenceDisplay({
    protocol: run.protocol,
    branch: run.branch,
    index: latest(run).index,
    size: { width: 900, height: 500 },
    ...more,
  });
const titles = ({ bands }: SequenceDisplay): readonly string[] => bands.map(({ title }) => title);
const labels = (display: SequenceDisplay): readonly string[] =>
  labelsOf(display)
    .map(({ text }) => text)
    .toSorted();
const held = ({ lifelines }: SequenceDisplay, id: string): readonly string[] =>
  lifelines.find((one) => one.id === id)!.holding.chips.map(({ text }) => text);

describe('PBFT', () => {
  const commit = [
    'submit X=1 to C1',
    'S1 receives REQUEST from C1',
    'every node receives PRE-PREPARE from S1',
    'every node receives PREPARE from every node',
    'S2 receives COMMIT from S1',
    'S3 receives COMMIT from S1 S2',
  ];
  const nodes = { server: 4, client: 1 };

  it('is the figure of the paper: the client on top, and five phases of equal width', () => {
    const display = displayOf(played(pbft, nodes, ...commit, 'settle'));
    expect(display.lifelines.map(({ id, token }) => (token.mark === 'none' ? id : token.mark))).toEqual([
      'client',
      'crown',
      'S2',
      'S3',
      'S4',
    ]);
    expect(titles(display)).toEqual(['request', 'pre-prepare', 'prepare', 'commit', 'reply']);
    expect(new Set(display.bands.map(({ width }) => width)).size).toBe(1);
    expect(display.arrows).toHaveLength(29);
  });

  it('keeps every arrow in place throughout a step', () => {
    const run = played(pbft, nodes, ...commit, 'settle');
    const step = { from: 0, to: latest(run).index };
    const ended = (index: number) =>
      displayOf(run, { step, index })
        .arrows.filter(({ state }) => state !== 'in flight')
        .map(({ id, start, end }) => ({ id, start, end }));
    const all = ended(step.to);
    for (let index = 0; index < step.to; index++)
      expect(all).toEqual(expect.arrayContaining([...ended(index)]));
  });

  it('shows the COMMITs held, and no empty slot or decision while a question is open', () => {
    const run = played(pbft, nodes, ...commit);
    const [told, asked] = [displayOf(run), displayOf(run, { hidesHints: true })];
    expect(told.heldTitle).toBe('COMMITs held');
    expect([held(told, 'S2'), held(told, 'S3')]).toEqual([
      ['S1', 'S2', ''],
      ['S1', 'S2', 'S3'],
    ]);
    expect(told.marks.map(({ kind, node }) => `${node} ${kind}`)).toEqual(['S3 settled']);
    expect(held(asked, 'S2')).toEqual(['S1', 'S2']);
    expect(asked.marks).toEqual([]);
    expect(asked.lifelines.flatMap(({ holding }) => holding.chips).some(({ isSolid }) => isSolid)).toBe(
      false,
    );
    expect(asked.lifelines.map(({ says }) => says).join()).not.toContain('missing');
  });
});

describe('Paxos', () => {
  const nodes = { proposer: 1, acceptor: 3 };

  it('shows lost, delayed and duplicated messages, and one that reaches a crashed node', () => {
    const run = played(paxos, nodes, 'propose cat by P1');
    const [a, b, c] = ['A1', 'A2', 'A3'].map(
      (id) => latest(run).world.inFlight.find(({ to }) => to === id)!.id,
    );
    act(run, { kind: 'duplicate', message: a! });
    act(run, { kind: 'drop', message: b! });
    act(run, { kind: 'delay', message: c!, by: 50 });
    act(run, { kind: 'crash', node: 'A3' });
    advance(run, 100);
    const display = displayOf(run);
    const prepares = display.arrows.filter(({ column }) => column === 0);
    expect(prepares.map(({ state, notes }) => [state, ...notes].join(' ')).toSorted()).toEqual([
      'delivered',
      'delivered duplicate',
      'lost',
      'undeliverable delayed',
    ]);
    const crash = display.marks.find(({ kind }) => kind === 'crash')!;
    expect(prepares.find(({ state }) => state === 'undeliverable')!.end.x).toBeGreaterThan(crash.x);
    expect(describeSequence(display).slice(0, 2)).toEqual([
      'Prepare: P1 sends Prepare 1 to A1, A2 (lost), A3 (delayed, down) and A1 (duplicate).',
      'crash: A3 crashes.',
    ]);
  });

  it('does not reveal that a message will be lost while a question is open', () => {
    const run = played(paxos, nodes, 'partition P1 A1 A2 | A3', 'propose cat by P1');
    const reaches = (hidesHints: boolean) =>
      new Set(displayOf(run, { hidesHints }).arrows.map(({ reach }) => reach.join())).size;
    expect([reaches(false), reaches(true)]).toEqual([2, 1]);
  });

  it('labels a broadcast once, emphasizes the stop and fades what came before', () => {
    const run = played(paxos, nodes, 'propose cat by P1', 'A1 A2 A3 receive Prepare from P1');
    const from = latest(run).index;
    play(run, 'P1 receives Promise from A1 A2 A3');
    const display = displayOf(run, { stop: { from, to: latest(run).index } });
    expect(labels(display)).toEqual(['Accept cat @ 1', 'Promise 1 · none']);
    expect(new Set(display.arrows.map(({ column, emphasis }) => `${column} ${emphasis}`))).toEqual(
      new Set(['0 earlier', '1 stop', '2 stop']),
    );
  });

  it('rests the dot of an arrow in flight clear of the labels', () => {
    const run = played(paxos, nodes, 'propose cat by P1', 'A1 A2 receive Prepare from P1');
    const { arrows, frame } = displayOf(run);
    const arrow = arrows.find(({ column, fromRow }) => column === 1 && fromRow === 2)!;
    const { x, y } = between(arrow.start, arrow.end, arrow.reach[0]);
    const label = { id: 0, text: 'in the way', ink: '', x: x - 40, y: y - 8, width: 80 };
    expect(resting(arrow, arrow.sentAt, [], frame.lineHeight)).toBe(arrow);
    const { reach } = resting(arrow, arrow.sentAt, [label], frame.lineHeight);
    expect(Math.abs(between(arrow.start, arrow.end, reach[0]).y - y)).toBeGreaterThan(
      frame.lineHeight / 2 + DOT,
    );
  });

  it('hides idle lifelines in a step, and fills the width with it', () => {
    const run = played(
      paxos,
      { ...nodes, proposer: 3 },
      'propose cat by P1',
      'A1 A2 receive Prepare from P1',
    );
    const { lifelines, bands, frame } = displayOf(run, { step: { from: 0, to: latest(run).index } });
    expect(lifelines.map(({ id }) => id)).toEqual(['P1', 'A1', 'A2', 'A3']);
    expect(bands.at(-1)!.x + bands.at(-1)!.width).toBeGreaterThan(0.85 * (frame.right - frame.left));
  });

  it('puts each label on its arrow', () => {
    const display = displayOf(played(paxos, nodes, 'propose cat by P1', 'A1 A2 receive Prepare from P1'));
    const distances = labelsOf(display).map(({ id, x, y, width }) => {
      const { start, end } = display.arrows.find((arrow) => arrow.id === id)!;
      return distanceToSegment({ x: x + width / 2, y: y + display.frame.lineHeight / 2 }, start, end);
    });
    expect(distances.map((distance) => distance < 2)).toEqual([true, true]);
  });

  it.each([
    ['two rival Prepares', ['propose dog by P2', 'deliver Prepare P2->A2', 'deliver Prepare P1->A2']],
    [
      'a Prepare and the Accept that it overtook',
      ['prepare P1 with A1 A2', 'propose dog by P2', 'deliver Prepare P2->A2', 'deliver Accept P1->A2'],
    ],
  ])('keeps the arrivals of %s apart', (_, lines) => {
    const { arrows, lifelines } = displayOf(
      played(paxos, { ...nodes, proposer: 2 }, 'propose cat by P1', ...lines),
    );
    const [last, earlier] = arrows
      .filter(({ toRow, state }) => state === 'delivered' && lifelines[toRow]!.id === 'A2')
      .sort((a, b) => b.touched - a.touched);
    expect(last!.end.x - earlier!.end.x).toBeGreaterThan(20);
  });

  it('draws a cut link between its two lifelines', () => {
    const { intervals, frame } = displayOf(played(paxos, nodes, 'cut P1 - A2', 'propose cat by P1'));
    expect(intervals.filter(({ kind }) => kind === 'cut link')).toMatchObject([
      { top: frame.ys[0], bottom: frame.ys[2] },
    ]);
  });

  it.each([195, 330, 390])('keeps every phase in %i px', (width) => {
    const run = played(paxos, nodes, 'propose cat by P1', 'settle');
    const step = { from: 0, to: latest(run).index };
    expect(titles(displayOf(run, { step, size: { width, height: 320 } }))).toEqual(
      titles(displayOf(run, { step })),
    );
  });

  it('keeps a message that is left behind in its column, and shows how late it arrives', () => {
    const ballot = [
      'A1 A2 receive Prepare from P1',
      'P1 receives Promise from A1 A2',
      'A1 A2 receive Accept from P1',
    ];
    const run = played(paxos, nodes, 'propose cat by P1', ...ballot, 'P1 receives Accepted from A1 A2');
    const straggler = () => {
      const { arrows, bands } = displayOf(run, { size: { width: 1400, height: 500 } });
      const { end, state } = arrows.find(({ column, toRow }) => column === 0 && toRow === 3)!;
      return [state, bands.findLast(({ x }) => x < end.x)!.title];
    };
    expect(straggler()).toEqual(['in flight', 'Prepare']);
    play(run, 'deliver Prepare P1->A3');
    expect(straggler()).toEqual(['delivered', 'Accepted']);
  });

  it('begins again after a reset', () => {
    expect(
      titles(displayOf(played(paxos, nodes, 'propose cat by P1', 'settle', 'reset', 'propose dog by P1'))),
    ).toEqual(['Prepare']);
  });
});

describe('the generals', () => {
  const rounds = ['begin', 'settle', 'next round', 'settle'];
  const loyal = played(
    generals,
    { commander: 1, lieutenant: 2 },
    'L2 turns traitor and says RETREAT',
    ...rounds,
  );
  const treacherous = played(
    generals,
    { commander: 1, lieutenant: 2 },
    'C turns traitor and tells L1 ATTACK, L2 RETREAT',
    ...rounds,
  );

  it('show the traitor, its lies and every order', () => {
    const display = displayOf(treacherous);
    expect(titles(display)).toEqual(['round 1', 'round 2']);
    expect(display.lifelines.map(({ token }) => token.mark)).toEqual(['mask', 'none', 'none']);
    expect(display.arrows.filter(({ notes }) => notes.includes('forged')).map(({ label }) => label)).toEqual([
      'RETREAT',
    ]);
    expect(labels(display)).toEqual(['ATTACK', 'ATTACK', 'RETREAT', 'RETREAT']);
  });

  it('look the same to L1 in the two runs that it cannot tell apart', () => {
    const [left, right] = [loyal, treacherous].map((run) => {
      const { arrows, ...rest } = displayOf(run, { viewpoint: 'L1' });
      return { ...rest, arrows: arrows.map((arrow) => ({ ...arrow, touched: 0 })) };
    });
    expect(left!.arrows).toHaveLength(3);
    expect(left).toEqual(right);
  });
});

describe('Raft', () => {
  const nodes = { server: 5 };

  it('folds rounds of heartbeats, so that the election stays in view', () => {
    const run = played(raft, nodes, 'elect S1', 'wait 600ms');
    const display = displayOf(run);
    expect(titles(display).slice(0, 2)).toEqual(['RequestVote', 'votes']);
    expect(titles(display).at(-1)).toMatch(/^heartbeats ×\d+$/);
    expect(display.bands.length).toBeLessThanOrEqual(4);
    expect(display.marks.map(({ kind, node }) => `${node} ${kind}`)).toEqual(['S1 timeout', 'S1 leads']);
  });

  it('encloses the lifelines that a partition cuts off, adjacent ones together', () => {
    const run = played(raft, nodes);
    act(run, {
      kind: 'cut',
      links: partitionLinks([
        ['S1', 'S2'],
        ['S3', 'S4', 'S5'],
      ]),
    });
    act(run, { kind: 'heal' });
    act(run, {
      kind: 'cut',
      links: partitionLinks([
        ['S1', 'S3'],
        ['S2', 'S4', 'S5'],
      ]),
    });
    const display = displayOf(run);
    const row = (y: number): string => display.lifelines.find((one) => one.y === y)!.id;
    expect(titles(display)).toEqual(['partition', 'heal', 'partition']);
    expect(display.intervals.map(({ top, bottom }) => `${row(top)}-${row(bottom)}`)).toEqual([
      'S1-S2',
      'S1-S1',
      'S3-S3',
    ]);
  });

  it('reads a bounded stretch however long the run is', () => {
    const run = played(raft, nodes);
    while (latest(run).index < 20_000) tick(run);
    for (const index of [1_000, 10_007, 20_000]) {
      const { present } = tracesAt(
        { branch: run.branch, facts: raft.facts, viewModel: raft.viewModel },
        index,
        {
          from: 0,
          to: 20_000,
        },
      );
      expect(index - present.start).toBeLessThanOrEqual(300);
      expect(displayOf(run, { index }).arrows.length).toBeLessThanOrEqual(16);
    }
  });
});

it('draws a protocol without a view model under the names of its message types', () => {
  interface State {
    readonly seen: number;
  }
  type Ping = { readonly type: 'Ping'; readonly n: number } | { readonly type: 'Pong' };
  const { onCommand, onMessage } = rulesFor<State, Ping>();
  const about = { cite: 'A test', says: 'A rule.' };
  const protocol = defineProtocol({
    id: 'ping',
    title: 'Ping',
    cite: about.cite,
    kinds: {
      server: {
        letter: 'S',
        initial: () => ({ seen: 0 }),
        durable: () => [],
        timers: () => ({}),
        rules: {
          'P.1': onCommand({
            ...about,
            then: (c) => c.idsOf('server').map((to) => send<Ping>(to, { type: 'Ping', n: 7 })),
          }),
          'P.2': onMessage('Ping', {
            ...about,
            then: (c) => [set<State>({ seen: c.message.n }), send<Ping>(c.from, { type: 'Pong' })],
          }),
          'P.3': onMessage('Pong', { ...about, then: () => [] }),
        },
      },
    },
    fields: { seen: 'The last number received.' },
    properties: {},
    scenarios: [{ id: 'ten', title: 'Ten', says: 'Ten servers.', nodes: { server: 10 } }],
    requests: () => [],
  });
  for (const server of [2, 10]) {
    const run = played(protocol, { server });
    act(run, { kind: 'command', node: 'S1', command: 'go' });
    advance(run, 100);
    const display = displayOf(run, { size: { width: 390, height: 280 } });
    expect(titles(display)).toEqual(['Ping', 'Pong']);
    expect(display.arrows.filter(({ start, end }) => end.x > start.x)).toHaveLength(2 * server);
    expect(display.lifelines.at(-1)!.holding.lines.map(({ text }) => text)).toEqual(['seen 7']);
  }
});

describe('what the author points at', () => {
  const run = played(raft, { server: 3 }, 'elect S1', 'write X=1 to S1', 'S2 receives AppendEntries from S1');
  const { index } = latest(run);
  const pointingAt = (named: Partial<Subject>, more: Partial<SequenceOptions> = {}): SequenceDisplay =>
    displayOf(run, {
      size: { width: 500, height: 300 },
      step: { from: 0, to: index },
      subject: { ...emptySubject(index), isNamed: true, ...named },
      ...more,
    });

  it.each(['has it', 'now has the entry, unlike S3'])(
    'puts “%s” after the last event of its node',
    (label) => {
      const display = pointingAt({ nodes: [{ node: 'S2', label }] });
      const note = labelsOf(display).find(({ id }) => id === 'S2')!;
      expect(note.text.replace('\n', ' ')).toBe(label);
      expect(note.x).toBeGreaterThan(display.arrows.findLast(({ fromRow }) => fromRow === 1)!.start.x);
      expect(display.frame.left + note.x + note.width).toBeLessThanOrEqual(display.frame.width);
    },
  );

  it('keeps the state of a node uncovered while a question is open', () => {
    const display = pointingAt(
      { nodes: [{ node: 'S2', label: 'now has the entry, unlike S3' }] },
      { hidesHints: true },
    );
    const note = labelsOf(display).find(({ id }) => id === 'S2')!;
    expect(display.frame.left + note.x + note.width).toBeLessThanOrEqual(display.frame.right);
  });

  it('draws timers to a given scale, with the whole label below a bar that is too short for it', () => {
    const timers = [{ node: 'S2', name: 'election', label: 'timeout' }];
    const [long, short] = [600, 6000].map((duration) =>
      pointingAt({ timers }, { duration }).bars.find(({ node }) => node === 'S2')!,
    );
    expect(long!.width).toBeCloseTo(10 * short!.width);
    expect([long, short]).toMatchObject([
      { text: 'timeout', isLabelBelow: false },
      { text: 'timeout', isLabelBelow: true },
    ]);
  });
});

describe('a partition that catches a message in flight', () => {
  const run = played(raft, { server: 5 }, 'elect S1');
  advance(run, latest(run).world.now + 25);
  play(run, 'write X=1 to S1');
  const { now, inFlight } = latest(run).world;
  const { id } = inFlight.findLast(({ to }) => to === 'S5')!;
  act(run, { kind: 'wait', until: now + 4 });
  act(run, { kind: 'cut', links: partitionLinks([['S1', 'S2', 'S3', 'S4'], ['S5']]) });
  advance(run, now + 12);

  it.each([
    ['in phases', undefined],
    ['to scale', { from: now, duration: 20 }],
  ])('has the cross inside its band and on its line, drawn %s', (_, period) => {
    const { arrows, intervals } = displayOf(run, { period });
    const band = intervals.find(({ kind }) => kind === 'cut off')!;
    const { state, start, end } = arrows.find((arrow) => arrow.id === id)!;
    expect([state, end.y]).toEqual(['lost', band.dividers![0]]);
    expect(start.x).toBeLessThan(band.left);
    expect(end.x).toBeGreaterThan(band.left);
  });
});

it('draws the value with which each process enters each round, in a column, and says it', () => {
  const run = played(
    benOr,
    { process: 3 },
    'switch off OSW-COIN',
    ...['P1 receives Report from P2', 'P2 receives Report from P1', 'P3 receives Report from P2'],
    ...['P1 receives Proposal from P3', 'P2 receives Proposal from P1', 'P3 receives Proposal from P2'],
  );
  const display = displayOf(run);
  const inRound = (round: number) => display.preferences.filter((one) => one.round === round);
  expect([1, 2].map((round) => inRound(round).map(({ node, text }) => `${node} ${text}`))).toEqual([
    ['P1 0', 'P2 1', 'P3 1'],
    ['P1 1', 'P2 0', 'P3 1'],
  ]);
  const starts = display.bands.filter(({ title }) => title.startsWith('round')).map(({ x }) => [x, x, x]);
  expect([1, 2].map((round) => inRound(round).map(({ x }) => x))).toEqual(starts);
  // The first discs, which are 1.65 em wide, lie wholly right of the nodes.
  expect(inRound(1)[0]!.x).toBeGreaterThan(0.825 * display.frame.fontSize + 2);
  expect(describeSequence(display)[2]).toMatch(/^round 2: reports: P1 starts with 1; P2 starts with 0;/);
});
