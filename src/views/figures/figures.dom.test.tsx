// @vitest-environment dom
import { describe, expect, it, vi } from 'vitest';
import {
  all,
  attributes,
  click,
  press,
  show,
  text,
  texts,
  withCleanPage,
} from '../../../tools/testing/dom.ts';
import { atMomentsOf, momentsOf } from '../../../tools/testing/lesson-moments.ts';
import { isCut, type World } from '../../engine/world.ts';
import { still } from '../../simulator/timeline/playhead.ts';
import { tip } from '../../simulator/timeline/timeline.ts';
import { ValleyView } from './camp/valley/View.tsx';
import { CampView } from './camp/View.tsx';
import { MarksContext, NO_MARKS } from '../shared/subject/marks.ts';
import type { NetworkProps } from '../shared/input/network-input.ts';
import { NetworkView } from './network/View.tsx';
import type { PanelProps } from '../panels/Panel.tsx';
import { QuorumSystemView } from './quorum-system/View.tsx';
import { spaceTimeFrame } from './space-time/frame.ts';
import { StaticLayer } from './space-time/StaticLayer.tsx';
import { spaceTimeDisplay } from './space-time/display.ts';
import { SequenceView } from './space-time/sequence/View.tsx';
import { strokesOf } from './space-time/strokes.ts';
import { SpaceTimeView } from './space-time/View.tsx';
import { TicketOfficeView } from './ticket-office/View.tsx';
import { LogsView } from './network/logs/View.tsx';
import { preloadLazyParts } from '../ui/lazy.tsx';
import { QuorumOverlap } from './quorum-system/Overlap.tsx';

withCleanPage();

const figureProps = (props: PanelProps): PanelProps & NetworkProps => ({
  ...props,
  facts: props.protocol.facts,
  playhead: still(props.moment.world.now),
  quorums: [],
  onAct: () => undefined,
});

const crashedIn = ({ nodes }: World): string[] => nodes.filter(({ up }) => !up).map(({ id }) => id);
const nodesIn = (selector: string): (string | null)[] =>
  attributes(`${selector} [data-node], ${selector}[data-node]`, 'data-node').sort();
const messagesIn = (selector: string): number[] =>
  attributes(`${selector} [data-message]`, 'data-message').map(Number).sort();

it('draws the network with its roles, votes, crashes and cut links', () =>
  atMomentsOf(['raft/old-leaders', 'raft/terms-and-votes'], async (props, agree) => {
    const { world } = props.moment;
    await show(<NetworkView {...figureProps(props)} onPartition={() => undefined} />);
    const up = world.nodes
      .filter((node) => node.up)
      .map((node) => ({ id: node.id, ...props.viewModel.nodeDisplay(node, world) }));
    agree('nodes', nodesIn('.node'), world.setup.cluster.ids.toSorted());
    agree('crashes', nodesIn('.node-down'), crashedIn(world).sort());
    agree(
      'leaders',
      all('.mark-crown').map((crown) => text('.node-name', crown.closest('.node')!)),
      up.filter(({ mark }) => mark === 'crown').map(({ id }) => id),
    );
    agree(
      'votes',
      all('.tally').map((tally) => all('.pip-filled', tally).length),
      up.flatMap(({ tally }) => tally?.had.length ?? []),
    );
    agree('heal', texts('.heal-button'), world.cuts.some(Boolean) ? ['Heal the network'] : []);
    for (const link of all('[data-link]')) {
      const [from, to] = link.dataset.link!.match(/[A-Z]\d+/g)!;
      expect(all('.checker-gap', link).length > 0).toBe(isCut(world, from, to!) || isCut(world, to!, from));
    }
  }));

it('tells the messages that will be lost from those that will arrive', async () => {
  const props = (await momentsOf('raft/old-leaders'))[0]!;
  const moment = props.branch.moments.find(
    ({ world }) => new Set(world.inFlight.map(({ lost }) => lost)).size > 1,
  )!;
  const { inFlight } = moment.world;
  await show(<NetworkView {...figureProps({ ...props, moment })} />);
  expect(messagesIn('.flight')).toEqual(inFlight.map(({ id }) => id).sort());
  expect(messagesIn('.flight-lost')).toEqual(inFlight.flatMap(({ id, lost }) => (lost ? id : [])).sort());
  expect(all('[aria-label*="will be lost"]')).toEqual(all('.flight-lost [data-message]'));
});

it('draws the generals with their decisions and traitors', () =>
  atMomentsOf(['generals/treacherous-commander', 'generals/camp'], async (props, agree) => {
    const { world } = props.moment;
    await show(<CampView {...figureProps(props)} />);
    const shown = world.nodes.filter(({ id }) => id !== props.viewModel.absentNode?.(world));
    agree('generals', nodesIn('.camp-general'), shown.map(({ id }) => id).sort());
    agree('traitors', nodesIn('.camp-traitor'), Object.keys(world.byzantine).sort());
    const loyal = shown.filter(({ id }) => !(id in world.byzantine));
    agree(
      'decisions',
      texts('.camp-general:not(.camp-traitor) .camp-banner'),
      loyal.flatMap((node) => props.viewModel.nodeDisplay(node, world).decision?.text ?? []),
    );
    const bound = props.viewModel.faultBound?.(world, props.moment.history);
    agree('bound', texts('.camp-bound'), bound ? [`${bound.holds ? '✓' : '✕'} ${bound.says}`] : []);
    expect(nodesIn('.camp-down')).toEqual(crashedIn(world));
  }));

it('draws the ticket machines with the seats that they have sold', () =>
  atMomentsOf(['foundations/two-machines', 'foundations/same-order'], async (props, agree) => {
    const { world } = props.moment;
    await show(<TicketOfficeView {...figureProps(props)} />);
    agree('nodes', nodesIn('.ticket-office'), world.setup.cluster.ids.toSorted());
    agree(
      'partition',
      attributes('.partition-line', 'class'),
      world.cuts.some(Boolean) ? ['partition-line'] : [],
    );
    agree('crashes', nodesIn('.ticket-office-down'), crashedIn(world).sort());
    expect(texts('.ticket-office-machine > span').map((status) => status === 'down')).toEqual(
      all('.ticket-office-machine').map((machine) => machine.matches('.ticket-office-down')),
    );
    const books = world.nodes
      .filter(({ id, up }) => up && nodesIn('.ticket-office-machine').includes(id))
      .map((node) => props.viewModel.machine(node).toSorted().join());
    if (books.length === 2 && world.inFlight.length === 0)
      agree('difference', texts('.ticket-office-differ'), books[0] === books[1] ? [] : ['≠']);
  }));

it('draws the lifelines with their crashes, leaders and messages in flight', () =>
  atMomentsOf(['raft/old-leaders', 'raft/figure-8'], async (props, agree) => {
    const { world } = props.moment;
    await show(<SequenceView {...figureProps(props)} marks={NO_MARKS} />);
    const leaders = world.nodes.filter(
      (node) => node.up && props.viewModel.nodeDisplay(node, world).mark === 'crown',
    );
    agree('crashes', nodesIn('.node-down'), crashedIn(world).sort());
    agree(
      'leaders',
      all('.mark-crown').map((crown) => crown.closest('button')!.dataset.node),
      leaders.map(({ id }) => id),
    );
    expect(world.inFlight.map(({ id }) => id)).toEqual(expect.arrayContaining(messagesIn('.sequence')));
    const [history] = all('.sequence-history');
    if (!history) return;
    await press('Home', history);
    agree('first message', attributes('.sequence-history', 'aria-valuenow'), ['1']);
    await press('End', history);
    expect(history.getAttribute('aria-valuenow')).toBe(history.getAttribute('aria-valuemax'));
  }));

describe.each([
  ['network', NetworkView, 'raft/terms-and-votes'],
  ['camp', CampView, 'generals/treacherous-commander'],
  ['valley', ValleyView, 'foundations/two-generals'],
  ['theater', TicketOfficeView, 'foundations/two-machines'],
  ['sequence diagram', SequenceView, 'raft/terms-and-votes'],
])('the %s', (_, View, file) => {
  async function busyProps() {
    const props = (await momentsOf(file))[0]!;
    const moment = props.branch.moments.find(({ world }) => world.inFlight.length > 0)!;
    return { ...figureProps({ ...props, moment }), marks: NO_MARKS, onSelect: vi.fn(), onAct: vi.fn() };
  }
  const node = (id: string): HTMLElement => all(`button[data-node="${id}"]`)[0]!;

  it('selects nodes and messages, and drops a message with Delete', async () => {
    const props = await busyProps();
    const [first, second] = props.moment.world.setup.cluster.ids as [string, string];
    await show(<View {...props} selection={{ kind: 'node', id: second }} />);
    expect(all('[aria-pressed=true]')).toEqual([node(second)]);
    const message = all('[data-message]')[0]!;
    const id = Number(message.dataset.message);
    await click(node(first), node(second), message);
    expect(props.onSelect.mock.calls).toEqual([
      [{ kind: 'node', id: first }],
      [undefined],
      [{ kind: 'message', id }],
    ]);
    await press('a', message);
    await press('Delete', message);
    expect(props.onAct.mock.calls).toEqual([[{ kind: 'drop', message: id }]]);
  });

  it('marks the node and the message of an invited move', async () => {
    const props = await busyProps();
    const { id, to } = props.moment.world.inFlight[0]!;
    const marks = { ...NO_MARKS, invited: { nodes: [to], messages: [id] } };
    await show(
      <MarksContext value={marks}>
        <View {...props} marks={marks} />
      </MarksContext>,
    );
    expect(attributes('[data-invited][data-node]', 'data-node')).toEqual([to]);
    expect(attributes('[data-invited][data-message]', 'data-message')).toEqual([String(id)]);
  });

  it('answers a question with the pressed node', async () => {
    const props = await busyProps();
    const pickable = { nodes: props.moment.world.setup.cluster.ids.slice(0, 1), onPick: vi.fn() };
    await show(<View {...props} pickable={pickable} />);
    expect([...nodesIn('[class*=pickable]'), ...nodesIn('[data-pickable]')]).toEqual(pickable.nodes);
    await click(node(pickable.nodes[0]!));
    expect(pickable.onPick.mock.calls).toEqual([pickable.nodes]);
    expect(props.onSelect).not.toHaveBeenCalled();
  });
});

describe('the timeline', () => {
  it.each([
    ['each message', Infinity],
    ['the density of messages', 0],
  ])('draws only losses, crashes and partitions in red when it shows %s', async (_, limit) => {
    const { branch, protocol, moment } = (await momentsOf('raft/old-leaders'))[0]!;
    const stretch = { from: 0, to: tip(branch).world.now };
    const frame = spaceTimeFrame(moment.world.setup.cluster.ids, 160);
    const scale = 900 / stretch.to;
    const strokes = strokesOf(branch, protocol.viewModel, stretch, scale, frame, limit);
    const display = spaceTimeDisplay({
      branch,
      protocol,
      stretch,
      span: stretch.to,
      scale,
      frame,
      present: 0,
    });
    await show(<StaticLayer display={{ ...display, strokes }} frame={frame} left={0} right={900} now={0} />);
    const drawnIn = (color: string) =>
      attributes(`path[stroke="var(--${color})"]:not([stroke-opacity="0.5"])`, 'd').filter(Boolean);
    const lost = strokes.density?.lost ?? strokes.crosses;
    const refusals = strokes.batches
      .filter(({ ink, quiet }) => ink === 'var(--bad)' && !quiet)
      .map(({ d }) => d);
    expect(lost).not.toBe('');
    expect(drawnIn('bad')).toEqual([...refusals, lost, display.crashes, display.partitions].filter(Boolean));
    if (strokes.density) expect(drawnIn('accent')).toContain(strokes.density.arrived);
    expect(attributes('path', 'd')).toEqual(
      expect.arrayContaining([
        display.rows,
        display.downtimes,
        strokes.undeliverable,
        ...[...strokes.batches, ...display.leaderships].map(({ d }) => d),
      ]),
    );
    expect(texts('text')).toEqual(display.words.map((word) => word.text));
  });

  it('marks crashed nodes, and seeks with the keys', async () => {
    const { branch, protocol, moment } = (await momentsOf('raft/figure-8')).find(
      (one) => crashedIn(one.moment.world).length > 0,
    )!;
    const { now } = moment.world;
    const onSeek = vi.fn<(t: number) => void>();
    await show(
      <SpaceTimeView {...{ branch, protocol, onSeek }} head={moment} playhead={still(now)} version={0} />,
    );
    expect(texts('.space-time-name-down')).toEqual(crashedIn(moment.world));
    const knob = all('[role=slider]')[0]!;
    expect(knob.getAttribute('aria-valuenow')).toBe(String(Math.round(now)));
    for (const key of ['Home', 'End', 'ArrowLeft', 'ArrowRight']) await press(key, knob);
    const [home, end, left, right] = onSeek.mock.calls.flat();
    expect([home, end]).toEqual([0, tip(branch).world.now]);
    expect(left).toBeLessThanOrEqual(now);
    expect(right).toBeGreaterThan(left!);
  });
});

it('describes weighted and grid quorums', async () => {
  await show(<QuorumSystemView system="weights:3+1+1" />);
  expect(texts('text')).toEqual(['S1', '3 votes', 'S2', '1 vote', 'S3', '1 vote']);
  expect(text('p')).toContain('more than half of the 5 votes');
  await show(<QuorumSystemView system="grid:2x3" />);
  expect(
    new Set(all('circle').map((one) => `${one.getAttribute('cx')} ${one.getAttribute('cy')}`)).size,
  ).toBe(6);
  expect(text('p')).toBe('A row of 3 and a column of 2');
});

it('gives a node the same look, partition, invitation and selection in every picture', async () => {
  const moments = await momentsOf('start/five-servers');
  const nodes = ['S1', 'S2', 'S3', 'S4', 'S5'];
  const invited = { nodes: ['S2'], messages: [], groups: [nodes.slice(0, 1), nodes.slice(1)], heals: true };
  const marks = { ...NO_MARKS, invited };
  const lookOf = (id: string): readonly unknown[] => {
    const node = all(`[data-node=${id}]`)[0]!.closest<HTMLElement>('.node, .token')!;
    return [
      node.style.getPropertyValue('--hue'),
      node.matches('.node-down'),
      node.querySelectorAll('.mark-crown').length,
    ];
  };
  const crashed = moments.find(({ moment }) => crashedIn(moment.world).length > 0)!;
  const cut = moments.findLast(({ moment }) => moment.world.cuts.some(Boolean))!;
  for (const props of [crashed, cut]) {
    const [onSelect, onHeal] = [vi.fn(), vi.fn()];
    const run = { ...props, ...figureProps(props), onSelect, onHeal };
    await show(<NetworkView {...run} />);
    const looks = nodes.map(lookOf);
    // A row of quorums takes the run's nodes only if all of them are up.
    const count = props === cut ? 3 : 2;
    for (const picture of [
      <LogsView key="logs" {...run} onPartition={() => undefined} onAct={onHeal} />,
      <SequenceView key="sequence" {...run} marks={marks} />,
      <QuorumOverlap
        key="quorums"
        run={run}
        argument={{
          kind: 'sizes',
          nodes: nodes.length,
          prefix: 'S',
          sizes: [{ size: 2 }],
          faulty: undefined,
        }}
      />,
    ].slice(0, count)) {
      await show(<MarksContext value={marks}>{picture}</MarksContext>);
      expect(nodes.map(lookOf)).toEqual(looks);
      expect([nodesIn('[data-invited]'), all('.cut-guide').length]).toEqual([['S2'], 1]);
      expect(all('.partition-line').length > 0).toBe(props === cut);
      await click(all('[data-node=S3]')[0]!, ...all('.heal-button[data-invited]'));
    }
    expect(onSelect.mock.calls.flat()).toEqual(
      Array.from({ length: count }, () => ({ kind: 'node', id: 'S3' })),
    );
    if (props === cut) expect(onHeal).toHaveBeenCalledTimes(3);
  }
});

it('selects all the messages of a counted token, and anchors the menu of any of them', async () => {
  const props = (await momentsOf('raft/terms-and-votes'))[0]!;
  const busy = props.branch.moments.find(({ world }) => world.inFlight.length > 0)!;
  const crowd = [1, 2, 3, 4, 5];
  const inFlight = crowd.map((id) => ({ ...busy.world.inFlight[0]!, id }));
  const figure = {
    ...figureProps({ ...props, moment: { ...busy, world: { ...busy.world, inFlight } } }),
    onSelect: vi.fn(),
  };
  await show(<NetworkView {...figure} />);
  await click(...all('[data-message]'));
  expect(figure.onSelect.mock.calls).toEqual([[{ kind: 'message', id: 1, crowd }]]);
  await show(<NetworkView {...figure} selection={{ kind: 'message', id: 3 }} />);
  expect(attributes('[aria-pressed=true]', 'data-message')).toEqual(['3']);
});

it('shows the verdict of a consistency check, except while a question is open', async () => {
  await preloadLazyParts();
  let verdicts = 0;
  const lesson = (await momentsOf('raft/log-repair'))[0]!;
  const arrivals = lesson.branch.moments.filter(
    ({ action, message }) => action?.kind === 'deliver' && message?.body.type === 'AppendEntries',
  );
  for (const props of arrivals.slice(0, 8).map((moment) => ({ ...lesson, moment }))) {
    const showLogs = (hidesHints: boolean): Promise<void> =>
      show(
        <MarksContext
          value={{ ...NO_MARKS, hidesHints, stop: { from: props.moment.index - 1, to: props.moment.index } }}
        >
          <LogsView {...figureProps(props)} />
        </MarksContext>,
      );
    await showLogs(false);
    const [outcome] = all('.exchange-outcome');
    if (!outcome) continue;
    const [type] = /AppendEntries|RequestVote/.exec(text('.exchange-card'))!;
    verdicts += Number(type === 'AppendEntries');
    expect(outcome.textContent.startsWith('✕')).toBe(outcome.dataset.tone === 'bad');
    expect(all('.log-row:not([data-recedes])').length).toBeLessThanOrEqual(2);
    await showLogs(true);
    expect(text('.exchange-card')).toContain(type);
    expect(all('.exchange-outcome, .exchange-reply, .exchange-compared[data-tone]')).toEqual([]);
  }
  expect(verdicts).toBeGreaterThan(0);
});
