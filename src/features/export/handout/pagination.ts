/** Assigns handout parts to sheets by height. */

/** A part that cannot break across sheets. */
export interface MeasuredPart {
  /** Px, the space after it included. */
  readonly height: number;
  /** Begins a sheet. */
  readonly first?: boolean | undefined;
  /** Keeps the part with the next one, as for a heading. */
  readonly keepWithNext?: boolean | undefined;
  /** Like `keepWithNext`, but only if the parts fit on one sheet. */
  readonly keepTogether?: boolean | undefined;
}

const heightOf = (parts: readonly MeasuredPart[]): number =>
  parts.reduce((sum, { height }) => sum + height, 0);

/** The part at `start` and those that are tied to it. */
function groupAt(
  parts: readonly MeasuredPart[],
  start: number,
  isTiedToNext: (part: MeasuredPart) => boolean | undefined,
): readonly MeasuredPart[] {
  let end = start;
  while (isTiedToNext(parts[end]!) && end + 1 < parts.length && !parts[end + 1]!.first) end++;
  return parts.slice(start, end + 1);
}

/** The part indexes on each sheet. An oversized part gets a sheet of its own. */
export function sheetsOf(parts: readonly MeasuredPart[], room: number): readonly (readonly number[])[] {
  const sheets: number[][] = [];
  let left = 0;
  for (let i = 0; i < parts.length;) {
    // Place a keep-with-next group as a unit.
    const whole = groupAt(parts, i, ({ keepWithNext, keepTogether }) => keepWithNext || keepTogether);
    const group = heightOf(whole) <= room ? whole : groupAt(parts, i, ({ keepWithNext }) => keepWithNext);
    const [end, height] = [i + group.length - 1, heightOf(group)];
    const needsSheet = sheets.length === 0 || group[0]!.first || height > left;
    if (needsSheet) {
      sheets.push([]);
      left = room;
    }
    for (let at = i; at <= end; at++) sheets[sheets.length - 1]!.push(at);
    left -= height;
    i = end + 1;
  }
  return sheets;
}
