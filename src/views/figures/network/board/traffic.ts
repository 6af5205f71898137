/** Chooses the messages of the board, and gives each a lane. Copies of a message share one, and a row that is full stacks the rest. */
import type { ViewModel } from '../../../../engine/view-model.ts';
import { findInFlight, type Message } from '../../../../engine/world.ts';
import { endOf } from '../../../../simulator/timeline/messages.ts';
import type { Branch, Moment } from '../../../../simulator/timeline/timeline.ts';
import { annotationsOf, type ArrowTrail } from '../../../shared/arrows/annotations.ts';
import type { TokenShape } from '../../../shared/arrows/token-shape.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { copyKey, type Lanes, lanesAt, rowOf } from './lanes.ts';
import type { BoardLayout } from './layout.ts';
import { tokenOnBoard, wordingsOnBoard } from './tokens.ts';

/** A message that is in flight, or that stays in the picture. */
export interface Traveler {
  readonly message: Message;
  readonly state: ArrowTrail['state'];
  readonly token?: TokenShape | undefined;
  /** Its arrow, if the picture is about it. The path is still to be laid out. */
  readonly trail?: ArrowTrail | undefined;
}

export interface UsedLane {
  readonly row: number;
  readonly lane: number;
  /** The message that is drawn, and its copies. */
  readonly travelers: readonly Traveler[];
  /** The messages that found no lane, and lie behind this one's token. */
  readonly stacked: readonly TokenShape[];
}

export interface TrafficRequest {
  readonly moment: Moment;
  readonly branch: Branch | undefined;
  readonly viewModel: ViewModel;
  readonly marks: Marks;
  readonly layout: BoardLayout;
  readonly fontSize: number;
  readonly isManual: boolean;
  readonly isResting: boolean;
}

const UNPLACED = [0, 1].map((x) => ({ x, y: 0 }));

function travelersOf(request: TrafficRequest, { ended }: Lanes): readonly Traveler[] {
  const { moment, viewModel, marks, layout, fontSize, isManual, isResting } = request;
  const { world, index } = moment;
  const flying = world.inFlight.flatMap((one) =>
    one.from === one.to ? [] : tokenOnBoard(one, world, viewModel),
  );
  const { tokens, trails } = annotationsOf(marks, index, flying, {
    ...{ viewModel, hasOwnLanes: true, centerOf: () => undefined, linkOf: () => UNPLACED, lossOf: () => 1 },
    labelsOf: (display) => wordingsOnBoard(display, viewModel, layout, fontSize),
  });
  const travelers: Traveler[] = [
    ...tokens
      .filter(({ isIrrelevant }) => isManual || !isResting || !isIrrelevant)
      .map((token) => ({
        ...{ token, message: findInFlight(world, token.id)!, state: 'in flight' as const },
        trail: trails.find(({ id }) => id === token.id),
      })),
    ...trails.flatMap((trail) => {
      const { message } = marks.subject!.messages.find((one) => one.message.id === trail.id)!;
      return trail.state === 'in flight' ? [] : { message, trail, state: trail.state };
    }),
  ];
  if (marks.subject) return travelers;
  // Motion alone teaches little, so a quiet row keeps its last message.
  const isQuiet = (row: number): boolean =>
    row < layout.ring.length && travelers.every(({ message }) => rowOf(message, layout.ring) !== row);
  const kept = [...ended].flatMap(([row, ends]) => (isQuiet(row) ? ends : []));
  return [...travelers, ...kept.map((end) => ({ message: end.message!, state: endOf(end)! }))];
}

const isLost = ({ state, token }: Traveler): boolean => token?.lost ?? state !== 'delivered';

/** The higher, the sooner it gets a lane. */
const urgencyOf = ({ token, trail }: Traveler): number =>
  token?.isInvited ? 4 : token?.shape === 'heartbeat' || token?.isOptional ? 0 : token ? (trail ? 3 : 2) : 1;

function inLanes(
  all: readonly Traveler[],
  row: number,
  count: number,
  { taken }: Lanes,
  { isManual, isResting }: TrafficRequest,
): UsedLane[] {
  const groups = new Map<unknown, Traveler[]>();
  for (const one of all) {
    const isApart = one.token && (one.token.isInvited === true || (isManual && all.length <= count));
    const key = isApart ? one : `${copyKey(one.message)} ${isLost(one)} ${one.token?.isFaint}`;
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  const ranked = [...groups.values()]
    .map((travelers) => ({
      travelers,
      urgency: Math.max(...travelers.map(urgencyOf)),
      own: travelers.map(({ message }) => taken.get(message.id)).find((lane) => lane !== undefined) ?? count,
    }))
    .sort((a, b) => b.urgency - a.urgency || a.own - b.own);
  // A message that only a later stop is about stays in a row that has nothing else to show.
  const wanted = ranked.filter(
    ({ travelers }, i) => i === 0 || isManual || !isResting || !travelers[0]!.token?.isFaint,
  );
  const [shown, left] = [wanted.slice(0, count), wanted.slice(count)];
  const lanes = Array.from({ length: count }, (_, lane) => shown.find(({ own }) => own === lane));
  for (const group of shown) if (!lanes.includes(group)) lanes[lanes.indexOf(undefined)] = group;
  const carrier = shown.findLast(({ travelers }) => travelers.some(({ token }) => token));
  const stacked = left.flatMap(({ travelers, urgency }) =>
    urgency > 0 || isManual ? travelers.flatMap(({ token }) => token ?? []) : [],
  );
  return lanes.flatMap((group, lane) =>
    group ? { row, lane, travelers: group.travelers, stacked: group === carrier ? stacked : [] } : [],
  );
}

/** `counts` are the lanes that each row has for messages. */
export function trafficOf(request: TrafficRequest, counts: readonly number[]): readonly UsedLane[] {
  const { moment, branch, layout, isManual } = request;
  if (layout.ends === 'none') return [];
  const lanes = lanesAt(moment, branch?.moments, layout.ring, !isManual);
  const travelers = travelersOf(request, lanes);
  return counts.flatMap((count, row) => {
    const own = travelers.filter(({ message }) => rowOf(message, layout.ring) === row);
    return inLanes(own, row, count, lanes, request);
  });
}
