/** Divides the picture's width among clients, messages, servers, logs and notes, in this order. Lengths are in px. */
import { NARROWEST_NOTES } from '../../../shared/logs/notes.ts';
import { clamp } from '../../../ui/clamp.ts';

export interface Widths {
  /** Where the messages' column begins and ends. The clients stand before it, and the servers after it. */
  readonly arcs: readonly [left: number, right: number];
  /** The servers' center and their greatest radius. */
  readonly x: number;
  readonly radius: number;
  readonly logs: readonly [left: number, right: number];
  /** The widest column of entries, where there is room for large ones. */
  readonly column: number | undefined;
}

export interface Demands {
  readonly servers: number;
  readonly hasClients: boolean;
  /** Messages wait for the reader, and must be large enough to read and to press. */
  readonly hasQueues: boolean;
  readonly hasNotes: boolean;
  /** The least width that shows every entry of a lesson's step. Undefined in free play, where logs grow without end. */
  readonly logs: number | undefined;
}

export const NARROW = 520;
/** From this width, a few servers are drawn larger. */
const WIDE = 760;
/** A bookmark or a pointer may follow the last entry. */
const MARGIN = 10;

/** A step's entries come first, then the least that messages need, then the notes. */
export function widthsOf(
  width: number,
  { servers: count, hasClients, hasQueues, hasNotes, logs = 0 }: Demands,
): Widths {
  const isNarrow = width < NARROW;
  const isFew = count <= 3 && width >= WIDE;
  const clients = hasClients ? (isNarrow ? 38 : 68) : 2;
  const radius = isNarrow ? clamp(width / 19, 15, 21) : isFew ? 36 : 28;
  const servers = Math.round(2 * radius + (isNarrow ? 12 : 20));
  const free = Math.floor(width) - clients - servers - MARGIN;
  const least = Math.min(
    hasQueues ? (isNarrow ? 116 : 240) : 36,
    free * (hasQueues ? (isNarrow && logs > 0 ? 0.6 : 0.42) : 0.12),
  );
  const wanted = Math.min(
    hasQueues ? 340 : 250,
    free * (hasQueues ? 0.42 : isNarrow && logs > 0 ? 0.27 : 0.31),
  );
  const usualNotes = logs === 0 ? 90 : clamp(free * 0.2, 90, 170);
  const spare = free - logs - Math.max(least, Math.min(wanted, 64));
  // Entries would like more than their least width, and take some of that from the notes. The servers stay put from step to step.
  const rest = Math.max(free - (isNarrow ? 1.35 : 2.2) * logs, 0.38 * free);
  const share = Math.min(1, rest / (wanted + usualNotes));
  // A lesson's label may follow the line of a quorum.
  const leastNotes = isNarrow || logs === 0 ? 90 : 112;
  const notes =
    hasNotes && !(isNarrow && hasQueues) && spare >= NARROWEST_NOTES
      ? Math.min(spare, Math.max(leastNotes, share * usualNotes))
      : 0;
  const right = Math.floor(clients + clamp(free - logs - notes, least, Math.max(least, wanted)));
  return {
    arcs: [clients, right],
    x: Math.round(right + radius + 5),
    radius,
    logs: [right + servers, Math.floor(width - MARGIN - notes)],
    column: isFew ? 136 : isNarrow || count > 5 ? undefined : 104,
  };
}
