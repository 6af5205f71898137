/** The regions of the ballot board: the other nodes at the top left, lanes below them, the acceptors, and their ballots. Lengths are in px. */
import type { NodeId } from '../../../../engine/world.ts';
import { type BallotFrame, FOOT, HEAD, LOW_HEAD, rowMiddle } from '../../../shared/ballots/frame.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import { clamp } from '../../../ui/clamp.ts';
import type { NetworkLayout, NodePlace } from '../layout.ts';

/** The lanes of one row. */
export interface LaneRoom {
  readonly middle: number;
  readonly count: number;
}

export interface BoardLayout extends NetworkLayout {
  /** The acceptors are `ring`, and the nodes above the lanes `aside`. */
  readonly frame: BallotFrame;
  /**
   * `stems`: a line runs down from each of the other nodes, and their lanes end there. `names`: each lane ends in a name instead.
   * `none`: there is no room for messages.
   */
  readonly ends: 'stems' | 'names' | 'none';
  /** The room of each of the other nodes, and whether words fit below it. */
  readonly pitch: number;
  readonly hasCaptions: boolean;
  /** Where the stems begin, and where the tokens' stretch of a lane begins and ends. */
  readonly stemTop: number;
  readonly stretch: readonly [left: number, right: number];
  /** One for each acceptor, and a last one for the messages that concern none. */
  readonly laneRooms: readonly LaneRoom[];
  /** That of the smallest text. */
  readonly scale: number;
  readonly laneHeight: number;
  readonly tokenHeight: number;
}

/** Below these widths there is no room for stems, and for lanes. */
const [STEMS, LANES] = [640, 300];
/** The least room of a node above the lanes, with a stem and without. In less, they get a strip of their own. */
const [STEM_PITCH, PITCH, STRIP] = [34, 30, 34];
/** The heights of a lane: for a finger, with room to spare, and at the least. */
const [TAPPED, ROOMY, TIGHT] = [24, 23, 18];
/** The room that lanes leave for the acceptors, an open column and a narrow one. */
const BALLOTS = 176;
const MOST_LANES = 5;
const HIGHEST_ROW = 132;

/** `scale` is that of the smallest text. While the reader delivers the messages, each must be large enough to tap. */
export function boardLayout(
  { width, height }: Size,
  acceptors: readonly NodeId[],
  others: readonly NodeId[],
  scale: number,
  isManual: boolean,
): BoardLayout {
  const stretch = Math.max(0.2 * width, 174 * scale);
  const stemPitch = Math.min(68, (0.445 * width - stretch) / Math.max(1, others.length - 0.5));
  const ends = width < LANES ? 'none' : width >= STEMS && stemPitch >= STEM_PITCH ? 'stems' : 'names';
  const laneEnd =
    ends === 'none'
      ? 0
      : ends === 'stems'
        ? 6 + (others.length - 0.5) * stemPitch + stretch
        : Math.min(0.435 * width, width - BALLOTS, 230);
  const hasStrip = ends === 'none' || (ends === 'names' && laneEnd / others.length < PITCH);
  const top = hasStrip ? STRIP : 0;
  const pitch =
    ends === 'stems'
      ? stemPitch
      : Math.min(64, hasStrip ? (width - 8) / others.length : (laneEnd - 14) / (others.length - 0.5));

  const head = ends === 'stems' && height - HEAD - FOOT >= 54 * acceptors.length ? HEAD : LOW_HEAD;
  const spare = height - top - head - 2;
  const footLanes = ends !== 'none' && spare - 2 * ROOMY >= 60 * acceptors.length ? 2 : 1;
  const foot = footLanes > 1 ? 2 * ROOMY : FOOT;
  const rowHeight = Math.floor(Math.min(HIGHEST_ROW, (spare - foot) / acceptors.length));
  const radius = Math.round(
    clamp(
      0.36 * rowHeight,
      Math.min(9, rowHeight / 2 - 0.5),
      ends === 'stems' ? 24 : ends === 'names' ? 15 : 13,
    ),
  );
  const x = Math.round(laneEnd + Math.max(13, radius) + 3);
  const left = x + Math.max(13, radius) + (ends === 'stems' ? 12 : 4);
  const frame = { left, right: width - (ends === 'stems' ? 8 : 3), top, head, rowHeight, start: x };

  const own = Math.floor(Math.min(hasStrip ? 13 : head < HEAD ? 16 : 22, pitch / 2 - 2));
  const y = hasStrip ? STRIP / 2 + 1 : own + 12;
  const places = new Map<NodeId, NodePlace>([
    ...others.map(
      (id, i) =>
        [id, { at: { x: Math.round(6 + (i + 0.5) * pitch), y }, radius: own, caption: 'none' }] as const,
    ),
    ...acceptors.map(
      (id, i) => [id, { at: { x, y: rowMiddle(frame, i) }, radius, caption: 'none' }] as const,
    ),
  ]);
  const laneHeight =
    scale *
    (isManual
      ? clamp(Math.floor(rowHeight / 2 / scale), TIGHT, TAPPED)
      : rowHeight >= 3 * ROOMY * scale
        ? ROOMY
        : TIGHT);
  const fitting = clamp(Math.floor(rowHeight / laneHeight), 1, MOST_LANES);
  // With an odd number, a single message runs straight to its acceptor.
  const count = fitting === 4 && !isManual ? 3 : fitting;
  const bottom = top + head + acceptors.length * rowHeight;
  return {
    ...{
      width,
      height: bottom + foot,
      places,
      frame,
      ends,
      pitch,
      scale,
      laneHeight,
      hasCaptions: !hasStrip,
    },
    ...{ ring: acceptors, aside: others, captions: new Map(), tight: true, wide: false, center: { x, y } },
    stemTop: y + own + 36,
    stretch: [
      ends === 'stems' ? places.get(others.at(-1)!)!.at.x + 10 : 0,
      laneEnd - (ends === 'stems' ? 18 : 9),
    ],
    laneRooms: [
      ...acceptors.map((_, i) => ({ middle: rowMiddle(frame, i), count })),
      { middle: bottom + foot / 2 + 1, count: footLanes },
    ],
    tokenHeight: Math.round(Math.min(20 * scale, laneHeight - 1, rowHeight - 1)),
  };
}

/** The height of a lane. The first are in the middle of their row. */
export function levelOf({ laneRooms, laneHeight }: BoardLayout, row: number, lane: number): number {
  const { middle, count } = laneRooms[row]!;
  const steps = count % 2 === 1 ? Math.ceil(lane / 2) : Math.floor(lane / 2) + 0.5;
  return Math.round(middle + ((lane + count) % 2 === 0 ? -1 : 1) * steps * laneHeight);
}

/** Where each acceptor's row begins, and then where the last one ends. */
export const edgesOf = ({ frame, ring }: BoardLayout): readonly number[] =>
  Array.from({ length: ring.length + 1 }, (_, i) => frame.top + frame.head + i * frame.rowHeight);
