/** The row layout. A pure function of the frame. */
import type { NodeId } from '../../../engine/world.ts';
import { betweenRows } from './between-rows.ts';
import type { NetworkLayout, NodePlace, RowOfNodes } from './layout.ts';
import { rowLoops } from './row-loops.ts';
import { clamp } from '../../ui/clamp.ts';

/** In px: role mark height, the threshold for a low figure, and margins. */
const MARK = 28;
const LOW = 300;
const LOW_TOP = 12;
const END = 12;
/** Under a row of cards: two loops and a line of words. */
const UNDER_CARDS = 46;
/** A compact figure has the loops without the words. */
const UNDER_COMPACT_CARDS = 18;
const UNDER_CRAMPED_CARDS = 11;
/** Keeps the stroke of an outline off the edge. */
const OUTLINE_MARGIN = 2;
const CRAMPED = 240;
const MAX_GAP = 210;
const MAX_PITCH = 178;
/** The minimum caption width beside a node. */
const WORDS = 76;
const MAX_CAPTION_WIDTH = 230;
const NARROW = 520;
/** In a compact figure narrower than this, a lone bottom node moves left to leave a corner for the legend. */
const SLIM = 260;
/** Cards closer than this break their lines, px. */
const BREAKING = 102;
/** Cards narrower than this always abbreviate their lines, px. */
const SHORT = 60;

/** Shifts nodes left in their column to leave room for thoughts and captions. */
function plateX(i: number, n: number, width: number, hasThoughts: boolean): number {
  const lean = n === 1 || !hasThoughts ? 0.5 : n === 2 ? 0.46 : 0.38;
  return ((i + lean) / n) * width;
}

/** The width that a node needs in a row of discs, and the least that will do, in px. */
const [DISC_PITCH, TIGHT_PITCH] = [64, 48];
/** Below this height in px, three rows leave no room for a message. */
const FLAT = 190;

/** Moves the nodes below the cards into the row above them, if they fit, which leaves the height to the messages. */
function folded(rows: readonly RowOfNodes[], width: number, height: number): readonly RowOfNodes[] {
  if (rows.length !== 3 || rows.some(({ cards }, i) => cards !== (i === 1))) return rows;
  const ids = [...rows[0]!.ids, ...rows[2]!.ids];
  const fits =
    height < FLAT ? ids.length * TIGHT_PITCH <= width : width > height && ids.length * DISC_PITCH <= width;
  return fits ? [{ ids, cards: false }, rows[1]!] : rows;
}

/** Lays nodes out in rows in a frame of `width` × `height` px. */
export function rowsLayout(
  width: number,
  height: number,
  wanted: readonly RowOfNodes[],
  compact: boolean,
): NetworkLayout {
  const rows = compact ? folded(wanted, width, height) : wanted;
  const narrow = width < NARROW;
  const radius = Math.round(clamp(Math.min(height * 0.09, width / (narrow ? 15 : 11)), 21, 44));
  const pitchOf = (count: number) => Math.min((width - (narrow ? 12 : 24)) / count, MAX_PITCH);
  // A narrow card breaks its lines.
  const breaks = rows.some(({ ids, cards }) => cards && pitchOf(ids.length) < BREAKING);
  // In a compact figure it abbreviates them instead.
  const isBrief = compact && breaks;
  const cardHeight = Math.round(
    isBrief
      ? clamp(height * 0.21, 58, 72)
      : clamp((height * 0.57) / clamp(wanted.length, 2, 3), breaks ? 98 : 62, breaks ? 104 : 92),
  );
  const last = rows.length - 1;
  // The bottom row (learners) is drawn smaller.
  const heights = rows.map(({ cards }, i) =>
    cards ? cardHeight : 2 * (i === last && i > 0 ? Math.max(22, Math.round(radius * 0.72)) : radius),
  );
  // Every spare pixel of a cramped figure goes to the first gap, where most messages are.
  const isCramped = compact && height < CRAMPED;
  const under = isCramped
    ? UNDER_CRAMPED_CARDS
    : compact
      ? UNDER_COMPACT_CARDS
      : height < LOW
        ? UNDER_CARDS - 8
        : UNDER_CARDS;
  const top = height < LOW ? LOW_TOP : MARK + 6;
  const free =
    height -
    top -
    heights.reduce((sum, h) => sum + h, 0) -
    (rows[last]?.cards ? Math.max(under, UNDER_COMPACT_CARDS) + OUTLINE_MARGIN : isCramped ? 2 : END);
  // Leave room below cards for quorum labels.
  const gaps = rows.slice(1).map((_, i): number => (rows[i]?.cards ? under : 0));
  const more = Math.max(0, free - gaps.reduce((sum, gap) => sum + gap, 0));
  const shares = gaps.map((gap) => (gap === 0 ? 1 : isCramped ? 0.01 : 0.22));
  const all = shares.reduce((sum, share) => sum + share, 0);
  const spread = gaps.map((gap, i) => Math.min(MAX_GAP, gap + (more * shares[i]!) / all));
  const rest = Math.max(0, free - spread.reduce((sum, gap) => sum + gap, 0));
  // If the rows are too high, the upper margin yields, so that an outline around the last row stays whole.
  const excess = rows[last]?.cards ? Math.max(0, -free) : 0;
  let y = Math.max(OUTLINE_MARGIN, top + rest * 0.4 - excess);

  const places = new Map<NodeId, NodePlace>();
  rows.forEach(({ ids, cards }, at) => {
    const tall = heights[at]!;
    const middle = y + tall / 2;
    const pitch = cards ? pitchOf(ids.length) : width / ids.length;
    const wide = cards
      ? Math.round(clamp(pitch - (pitch < 56 ? 5 : pitch < 84 ? 7 : pitch < 128 ? 9 : 16), 40, 126))
      : tall;
    // The last node of a wide row needs as much room for its caption as the others have.
    const leans =
      !compact && (at === 0 || (!narrow && (pitch - tall) / 2 - 30 < WORDS && pitch - tall - 30 >= WORDS));
    const xs = ids.map((_, i) =>
      cards
        ? width / 2 + (i - (ids.length - 1) / 2) * pitch
        : compact && width < SLIM && at > 0 && at === last && ids.length === 1
          ? width / 5
          : plateX(i, ids.length, width, leans),
    );
    const rooms = xs.map((x, i) =>
      cards ? 0 : (i === ids.length - 1 ? width - x - tall / 2 : pitch - tall) - 30,
    );
    ids.forEach((id, i) => {
      const [x, room] = [xs[i]!, rooms[i]!];
      // In a narrow row, a lone caption between two nodes could belong to either.
      const words = !compact && (narrow ? at === 0 && Math.min(...rooms) >= WORDS : room >= WORDS);
      places.set(id, {
        at: { x, y: middle },
        radius: tall / 2,
        caption: words ? 'right' : 'none',
        room: Math.min(room, MAX_CAPTION_WIDTH),
        ...(cards && { card: { width: wide, height: tall, isBrief: compact || wide < SHORT } }),
      });
    });
    y += tall + (spread[at] ?? 0);
  });
  const names = rows.map(({ ids }) => ids);
  return {
    width,
    height,
    places,
    ring: names.flat(),
    aside: [],
    rows: {
      ...betweenRows(names, { width, height, places }),
      loops: (quorums) => rowLoops(quorums, names, { width, places }),
    },
    captions: new Map(),
    tight: narrow,
    small: compact,
    low: height < LOW,
    wide: !narrow,
    center: { x: width / 2, y: height / 2 },
  };
}
