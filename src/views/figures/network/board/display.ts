/** Computes the ballot board for one moment. Lengths are in px. */
import type { BoardNode, Ledger, Quorum } from '../../../../engine/view-model.ts';
import { type NodeId, nodeOf } from '../../../../engine/world.ts';
import { messagesUpTo } from '../../../../simulator/timeline/messages.ts';
import { type BallotsDisplay, ballotsDisplay } from '../../../shared/ballots/display.ts';
import { ledgerAt } from '../../../shared/ballots/ledger-at.ts';
import { withBallot } from '../../../shared/ballots/quorums.ts';
import { seenChosen, unheardBy } from '../../../shared/ballots/seen.ts';
import { NEUTRAL } from '../../../shared/drawing/epoch.ts';
import type { FontSizes } from '../../../shared/drawing/font-sizes.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import type { Selection } from '../../../shared/input/selection.ts';
import { footerHeight, QUORUM } from '../../../shared/logs/notes.ts';
import { groupsOfRing } from '../../../shared/partition/cuts.ts';
import { type NodeShape, nodeShapeOf } from '../node-shape.ts';
import { type LaneShape, laneShape } from './lane-shape.ts';
import { type BoardLayout, boardLayout } from './layout.ts';
import { type LinkLane, linkLanes } from './links.ts';
import { type BoardNotes, notesOf } from './notes.ts';
import { trafficOf, type TrafficRequest } from './traffic.ts';

export interface BoardRequest extends Pick<
  TrafficRequest,
  'moment' | 'branch' | 'viewModel' | 'marks' | 'isManual'
> {
  readonly size: Size;
  readonly fonts: FontSizes;
  /** Undefined while the run plays. */
  readonly time: number | undefined;
  readonly quorums: readonly Quorum[];
  readonly selection?: Selection | undefined;
}

export interface BoardDisplay {
  readonly layout: BoardLayout;
  readonly nodes: readonly NodeShape[];
  readonly captions: readonly BoardNode[];
  /** The sides of a partition; one if the network is whole. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly ballots: BallotsDisplay;
  readonly links: readonly LinkLane[];
  readonly lanes: readonly LaneShape[];
  readonly notes: BoardNotes;
}

/** An acceptor's row says what it stores, so its face has no color. */
function nodesOf({ moment: { world }, viewModel }: BoardRequest, layout: BoardLayout): readonly NodeShape[] {
  return [...layout.places].map(([id, place]) => {
    const shape = nodeShapeOf(world, viewModel, id, place, layout, [])!;
    const isAcceptor = layout.ring.includes(id);
    return {
      ...{ ...shape, clock: '', tally: undefined, aside: false },
      ...(isAcceptor && { hue: NEUTRAL, isPlain: nodeOf(world, id).up }),
    };
  });
}

/** Layouts are kept, so that the parts that depend only on them are not drawn again. */
const layouts = new Map<string, BoardLayout>();
const KEPT = 8;

function layoutFor(...inputs: Parameters<typeof boardLayout>): BoardLayout {
  const key = JSON.stringify(inputs);
  if (!layouts.has(key)) {
    if (layouts.size >= KEPT) layouts.clear();
    layouts.set(key, boardLayout(...inputs));
  }
  return layouts.get(key)!;
}

function displayAbove(footer: number, request: BoardRequest, ledger: Ledger): BoardDisplay {
  const { moment, branch, viewModel, marks, size, fonts, time, isManual } = request;
  const { world } = moment;
  const captions = viewModel.boardNodes!(world);
  const others = captions.map(({ node }) => node);
  const layout = layoutFor(
    { ...size, height: size.height - footer },
    ledger.columns,
    others,
    fonts.smallest / 12,
    isManual,
  );
  // The quorums that the run forms are plain to see, so only those of a subject are outlined.
  const named = (marks.subject?.at === moment.index ? marks.subject.quorums : []).map((quorum) =>
    withBallot(quorum, branch ? messagesUpTo(branch, moment.index) : [], viewModel),
  );
  const railed = named.length > 0 && !named.every(({ sent }) => sent) ? Math.min(2, named.length) : 0;
  const ballots = ballotsDisplay({
    ledger,
    quorums: named,
    keepsVotes: isManual,
    frame: { ...layout.frame, right: layout.frame.right - railed * QUORUM - (named.length > 1 ? 4 : 0) },
    word: viewModel.nodeDisplay(nodeOf(world, others.at(-1)!), world).epoch?.word ?? 'ballot',
    firstEpoch: viewModel.firstEpoch,
    seenChosen: seenChosen(moment, branch, viewModel, marks),
    unheard: unheardBy(moment, viewModel, marks, ledger),
  });
  const quorums = ballots.quorums.length < named.length ? request.quorums : [];
  const groups = groupsOfRing(world, [...ledger.columns, ...others]);
  const links = linkLanes(world, layout, groups, request.selection);
  const counts = layout.laneRooms.map(({ count }, row) =>
    Math.max(1, count - Number(links.some((one) => one.row === row))),
  );
  const traffic = { ...request, layout, fontSize: fonts.smallest, isResting: time !== undefined };
  const lanes = trafficOf(traffic, counts).map((lane, _, all) => laneShape(lane, all, traffic, time));
  const nodes = nodesOf(request, layout);
  return {
    ...{ layout, nodes, captions, groups, ballots, links, lanes },
    notes: notesOf({ ...traffic, quorums, nodes, lanes, counts, room: size.width - ballots.right }),
  };
}

export function boardDisplay(request: BoardRequest): BoardDisplay | undefined {
  const { moment, viewModel, size } = request;
  const ledger = ledgerAt(moment, viewModel);
  if (!ledger) return undefined;
  const display = displayAbove(0, request, ledger);
  const footer = footerHeight(display.notes.below, size.width);
  return footer > 0 ? displayAbove(footer, request, ledger) : display;
}
