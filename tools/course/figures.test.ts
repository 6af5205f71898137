/** What the figure shows at a stop agrees with what the lesson says there. */
import { describe, expect, it } from 'vitest';
import { nodeOf } from '../../src/engine/world.ts';
import { certificatesDisplay } from '../../src/views/panels/certificates/display.ts';
import { logs } from '../../src/views/panels/panels.ts';
import { logTable } from '../../src/views/panels/logs/display.ts';
import { NO_MARKS } from '../../src/views/shared/subject/marks.ts';
import { networkLayout } from '../../src/views/figures/network/layout.ts';
import { networkDisplay } from '../../src/views/figures/network/display.ts';
import { propertyItemsOf, visibleProperties } from '../../src/views/panels/properties/display.ts';
import { quorumsAt } from '../../src/views/shared/subject/quorums-at.ts';
import { receivedDisplay } from '../../src/views/panels/received/display.ts';
import { protocols } from '../release/test-support.ts';
import { readStops } from './lesson-stops.ts';
import { liveStopView } from '../../src/app/stop/live-stop-view.ts';

/** The figure at each stop of `lesson/step`, or of a whole lesson. */
function figures(path: string, side: 'player' | 'beside' = 'player') {
  return readStops(path, (lessonPlayer) => {
    const player = lessonPlayer[side]!;
    const { protocol } = player;
    const { viewModel } = protocol;
    const moment = player.moment();
    const { world } = moment;
    const quorums = quorumsAt(viewModel, player.run().branch, moment.index);
    const network = networkDisplay(world, viewModel, networkLayout(860, 400, world.setup.cluster), quorums);
    const { marks, mainPanels } = liveStopView(lessonPlayer);
    return {
      ...network,
      ...marks,
      mainPanels,
      protocol,
      viewModel,
      moment,
      world,
      quorums,
      slotsOf: (row: number) =>
        logTable({ moment, facts: protocol.facts, viewModel, marks: NO_MARKS, width: 800, rowHeight: 30 })
          .rows[row]!.slots,
      nodeShape: (node: string) => network.nodeShapes.find((nodeShape) => nodeShape.id === node)!,
    };
  });
}
const last = (...where: Parameters<typeof figures>) => figures(...where).at(-1)!;

it.each(['five-servers', 'tangaroa-crash-faults'])('%s counts votes out of all servers', (lesson) => {
  const candidates = figures(lesson).flatMap(({ nodeShapes, world }) =>
    nodeShapes
      .filter(({ role }) => role === 'candidate')
      .map((nodeShape) => ({ ...nodeShape, size: world.setup.cluster.byKind.get('server')!.length })),
  );
  expect(candidates.length).toBeGreaterThan(0);
  for (const { badge, tally, size } of candidates) {
    expect(tally!.had).toBeGreaterThan(0);
    expect(badge).toBe(`${tally!.had} of ${size} votes`);
  }
});

describe('Raft', () => {
  it('draws the unsafe commit as an error, and the correct refusal as pending', () => {
    expect(last('raft-figure-8/copies').loops).toMatchObject([{ tone: 'pending' }]);
    expect(last('raft-figure-8/copies', 'beside').loops).toMatchObject([{ tone: 'bad' }]);
  });

  it('names the violated property that the step discusses', () => {
    const { protocol, moment, stepText, stopText } = last('raft-figure-8/promise', 'beside');
    expect(visibleProperties(propertyItemsOf(protocol, moment), 1, stepText, stopText)).toMatchObject([
      { name: 'State machine safety' },
    ]);
  });

  it('does not show a full tally for a candidate that has only one of two majorities', () => {
    const candidates = figures('raft-membership/go-on').flatMap(({ nodeShapes }) =>
      nodeShapes.filter(({ up, role }) => up && role === 'candidate'),
    );
    expect(candidates.length).toBeGreaterThan(0);
    for (const { tally } of candidates) expect(tally!.had).toBeLessThan(tally!.needed);
  });

  it('does not call a server that the leader has just added a non-member', () => {
    expect(figures('raft-one-at-a-time/chair')[0]!.nodeShape('S4').badge).toBe('not yet informed');
  });

  it('shows the term that deposes a stale leader', () => {
    expect(figures('raft-old-leaders/refused')[2]!.flights.map(({ label }) => label)).toContain(
      '✕ newer term 2',
    );
    // The first rejection has deposed the leader, and the others are still in flight.
    const labels = figures('raft-one-leader/mended').flatMap(({ flights }) =>
      flights.map(({ label }) => label),
    );
    expect(new Set(labels.filter((label) => label.startsWith('✕')))).toEqual(new Set(['✕ newer term 3']));
  });

  it('tells equivocating messages apart by label and color', () => {
    const [one, two] = figures('tangaroa-can-raft/honest')[1]!.flights;
    expect([one!.label, two!.label]).toEqual(['AppendEntries X=1', 'AppendEntries X=2']);
    expect(one!.hue).not.toEqual(two!.hue);
  });

  it('recognizes questions about the logs', () => {
    const isAboutLogs = ({ mainPanels }: ReturnType<typeof last>) => mainPanels.some((id) => id === logs.id);
    expect(figures('raft-why-every-rule.released/before').map(isAboutLogs)).toEqual([false, true, true]);
    expect(figures('five-servers/crash').some(isAboutLogs)).toBe(false);
    expect(isAboutLogs(last('raft-why-every-rule.released/eight'))).toBe(true);
    // The logs decide the election, but only the network shows its winner.
    expect(figures('where-next/falls').slice(0, 2).map(isAboutLogs)).toEqual([true, false]);
  });
});

describe('Paxos', () => {
  it.each(['paxos-duel', 'paxos-why-every-rule'])(
    '%s outlines only promises that the cards still show',
    (lesson) => {
      const pairs = figures(lesson).flatMap(({ quorums, viewModel, world }) =>
        quorums
          .filter(({ tone }) => tone === 'accent')
          .flatMap(({ members, says }) =>
            members.map((id) => [says, viewModel.nodeDisplay(nodeOf(world, id), world).card![0]!.text]),
          ),
      );
      expect(pairs.length).toBeGreaterThan(0);
      expect(pairs.filter(([outline, card]) => outline !== card)).toEqual([]);
    },
  );

  it('does not draw a second chosen value as a success', () => {
    expect(last('paxos-one-acceptor/winners').loops).toMatchObject([{ tone: 'bad' }]);
  });

  it('has no property that is named like a proposer', () => {
    expect(Object.values(protocols.paxos!.properties).filter(({ name }) => /^P\d/.test(name))).toEqual([]);
  });
});

describe('PBFT and VR', () => {
  it('draws the view-change timer once it starts', () => {
    expect(
      figures('pbft-silent/waiting').map(({ nodeShape }) => nodeShape('S2').timer !== undefined),
    ).toEqual([false, true]);
  });

  it('shows the reply that a client received', () => {
    expect(last('vr-primary/client-table').nodeShape('C1').badge).toBe('got A=1');
  });

  it('describes two accomplices in one sentence', () => {
    const { protocol, world } = last('pbft-answers/accomplice');
    expect(certificatesDisplay(protocol, world)!.says).toMatch(
      /^S1 and S2 have each signed [^.]*\. [^.]*\.$/,
    );
  });

  it('calls a checkpoint a checkpoint', () => {
    expect(last('pbft-forgetting/stable').slotsOf(0)[0]!.says).toMatch(/^S1, stable checkpoint at \d+$/);
  });

  it('shows signers even if one PREPARE is enough', () => {
    const { protocol, world } = last('pbft-overlap/behind');
    expect(certificatesDisplay(protocol, world)!.rows[1]!.cells.map(({ isProposal }) => isProposal)).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('draws leases, and no partition line between clients and a primary that they reach', () => {
    const { nodeShape, partitionLines, links } = figures('vr-faster/clock')[0]!;
    expect(['S1', 'S2', 'S3'].map((id) => nodeShape(id).tag)).toEqual(['lease', 'granted', undefined]);
    expect(partitionLines).toEqual([]);
    expect(links.filter(({ state }) => state === 'cut').map(({ key }) => key)).toEqual(['S1 S2', 'S1 S3']);
  });

  it('numbers entries of view 0, but not those of a protocol without epochs', () => {
    expect(last('vr-faster/lease').slotsOf(0)[0]!.cells).toMatchObject([{ corner: '0' }]);
    expect(last('same-order/order').slotsOf(0)[0]!.cells).toMatchObject([{ corner: '' }]);
  });
});

describe('the generals', () => {
  it('count a lost message as a fault', () => {
    const { viewModel, world, moment } = last('generals-om-zero/fault');
    expect(viewModel.faultBound!(world, moment.history)).toEqual({
      holds: false,
      says: 'OM(0) tolerates no traitor; there is 1 delivery fault.',
    });
  });

  it('show a second signed order in a collapsed cell', () => {
    const { viewModel, world } = last('generals-signed/round', 'beside');
    expect(
      receivedDisplay(world, undefined, viewModel, 'L3', '')!.rows[0]!.cells[2]!.moreValues,
    ).toMatchObject([{ text: 'RETREAT' }]);
  });
});

it('marks a ticket machine as the leader only while it orders the commands', () => {
  expect(figures('same-order')[0]!.nodeShape('M1').role).toBe('machine');
  expect(['M1', 'M2'].map((id) => last('same-order/order').nodeShape(id).role)).toEqual([
    'leader',
    'machine',
  ]);
});

it('tells Ben-Or’s reports from proposals', () => {
  const glyphs = figures('never-decides').flatMap(({ world, viewModel }) =>
    world.inFlight.map((message) => viewModel.messageDisplay(message, world).glyph),
  );
  expect(glyphs).toEqual(expect.arrayContaining(['Rep 1', 'Prop 1']));
});

it('names the violated property that a verdict is about, if the step discusses several', () => {
  const { protocol, moment, stepText, stopText } = last('consensus-problem/never');
  expect(visibleProperties(propertyItemsOf(protocol, moment), 1, stepText, stopText)).toMatchObject([
    { name: 'Termination' },
  ]);
});

it('keeps the color of a value when a process loses its input', () => {
  const decisions = figures('leader-collects').flatMap(({ viewModel, world }) =>
    world.nodes.flatMap((node) => viewModel.nodeDisplay(node, world).decision ?? []),
  );
  const tones = (value: string) => [
    ...new Set(decisions.filter(({ text }) => text === value).map(({ tone }) => tone)),
  ];
  expect([tones('10'), tones('0')]).toEqual([['accent'], ['gold']]);
});

it('shows that a process is excluded, and the view in which one crashed', () => {
  expect(last('process-groups/slow').nodeShape('P4').role).toBe('excluded');
  expect(last('process-groups/shrink').nodeShape('P2')).toMatchObject({ up: false, clock: 'view 4' });
  expect(last('process-groups/shrink').slotsOf(1)[0]!.cells).toMatchObject([{ text: 'lost' }]);
});

it('keeps the shape of a crashed client', () => {
  expect(last('quorums-two-phases/worst').nodeShape('C1')).toMatchObject({ up: false, mark: 'client' });
});

it.each([
  ['two-generals/valley', ['from P1', 'from P2']],
  ['deciding-in-rounds', ['round 1', 'round 2']],
])('%s titles its columns by sender or round, and not by message type', (path, titles) => {
  const drawn = readStops(path, ({ player }) =>
    player
      .run()
      .branch.moments.flatMap(({ world }) =>
        world.inFlight.map((message) => player.protocol.viewModel.phaseOf?.(message)),
      ),
  );
  expect(drawn.flat()).toEqual(expect.arrayContaining(titles));
});
