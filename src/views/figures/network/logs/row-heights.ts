/**
 * Divides the main picture's height among the logs. The rows keep their order: the two ends of the message grow,
 * and room opens on either side of its receiver. All lengths are in px.
 */
import { clamp } from '../../../ui/clamp.ts';
import type { Size } from '../../../shared/drawing/size.ts';
import type { LogStrip } from '../../../shared/logs/frame.ts';

export interface RowHeights {
  /** Where the indexes stand. */
  readonly header: LogStrip;
  /** Where the last strip ends. */
  readonly bottom: number;
  readonly rows: readonly LogStrip[];
  /** The boundary above each row and below the last. */
  readonly edges: readonly number[];
  /** The room for the message, on the sender's side of the receiver, and for the outcome, on its other side. */
  readonly card: LogStrip;
  readonly outcome: LogStrip;
  /** The picture has room for larger text. */
  readonly isTall: boolean;
  /** The picture is low but wide, so the fields share a line, and so do the outcome and the reply. */
  readonly isFlat: boolean;
  /** The rows of the message's sender and receiver; undefined if there is no message, or no room for one. */
  readonly ends: readonly [from: number, to: number] | undefined;
}

/** The least and the greatest height of each part. A low picture has `flat` for the least. */
const PARTS = {
  header: { least: 16, most: 22 },
  plain: { least: 16, most: 132 },
  large: { least: 35, most: 76 },
  small: { least: 17, most: 42 },
  card: { least: 56, flat: 38, most: 136 },
  outcome: { least: 38, flat: 20, most: 68 },
};
type Part = keyof typeof PARTS;

/** How much a large row can give up by putting its cells on one line. */
const SQUEEZE = 12;
const DIVIDER = 18;
/** From this height, text is larger. */
const TALL = 430;
/** The width from which a card with its fields on one line fits beside any arrow. */
const ONE_LINE = 440;

/** `wanted` are the rows of the message's sender and receiver, and `divided` those with a partition line above them. */
export function rowHeights(
  { width, height }: Size,
  count: number,
  wanted?: readonly [from: number, to: number],
  divided: readonly number[] = [],
): RowHeights {
  const isTall = height >= TALL + Math.max(0, count - 5) * PARTS.small.most;
  const paired: readonly Part[] = ['large', 'large', 'card', 'outcome', ...repeat('small', count - 2)];
  const total = (parts: readonly Part[], of: (part: Part) => number): number =>
    parts.reduce((sum, part) => sum + of(part), 0);
  const isFlat = width >= ONE_LINE && total(['header', ...paired], (part) => PARTS[part].least) + 56 > height;
  const least = (part: Part): number => {
    const limits = PARTS[part];
    return isFlat && 'flat' in limits ? limits.flat : limits.least;
  };
  const spare = (part: Part): number =>
    isFlat && 'flat' in PARTS[part] ? 12 : PARTS[part].most - least(part);
  const all: readonly Part[] = ['header', ...paired];
  // Partition lines get at most half of what the rest can spare.
  const free = height - total(wanted ? all : ['header', ...repeat('plain', count)], least);
  const divider = divided.length > 0 ? clamp(Math.floor(free / 2 / divided.length), 0, DIVIDER) : 0;
  const room = height - divider * divided.length;
  const share = clamp((room - total(all, least)) / total(all, spare), 0, 1);
  const squeeze = Math.ceil((total(['header', ...paired], least) - height) / 2);
  const ends = squeeze <= SQUEEZE ? wanted : undefined;
  const sizeOf = (part: Part): number =>
    Math.floor(least(part) + share * spare(part)) - (part === 'large' ? Math.max(0, squeeze) : 0);
  const plain = clamp(Math.floor((room - sizeOf('header')) / count), PARTS.plain.least, PARTS.plain.most);
  const top = Math.max(
    0,
    Math.floor((room - (ends ? total(all, sizeOf) : sizeOf('header') + count * plain)) / 2),
  );
  const header = { top, height: sizeOf('header') };

  let y = top + header.height;
  const strips = { card: { top: 0, height: 0 }, outcome: { top: 0, height: 0 } };
  const open = (part: 'card' | 'outcome'): void => {
    strips[part] = { top: y, height: sizeOf(part) };
    y += sizeOf(part);
  };
  const edges: number[] = [];
  const rows = Array.from({ length: count }, (_, i) => {
    const isDown = ends !== undefined && ends[0] < ends[1];
    const gap = divided.includes(i) ? divider : 0;
    edges.push(y + gap / 2);
    y += gap;
    if (i === ends?.[1]) open(isDown ? 'card' : 'outcome');
    const row = { top: y, height: ends ? sizeOf(ends.includes(i) ? 'large' : 'small') : plain };
    y += row.height;
    if (i === ends?.[1]) open(isDown ? 'outcome' : 'card');
    return row;
  });
  return {
    header,
    bottom: y,
    rows,
    edges: [...edges, y],
    ...strips,
    isTall,
    isFlat,
    ends,
  };
}

const repeat = (part: Part, times: number): readonly Part[] => Array<Part>(Math.max(0, times)).fill(part);
