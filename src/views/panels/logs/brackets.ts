/** Lays out quorums as brackets beside the rows of their members. Lengths are in px. */
import type { NodeId } from '../../../engine/world.ts';
import type { NamedQuorum } from '../../../simulator/timeline/subject.ts';
import { textWidth } from '../../shared/drawing/text-width.ts';
import { stretchesOf } from '../../shared/partition/row-cuts.ts';
import { clamp } from '../../ui/clamp.ts';
import type { LogStrip } from './row-heights.ts';
import { wrapPieces } from '../../../engine/segments.ts';

/** The width that each bracket takes, and the space before the labels. */
export const [LANE, LABEL_GAP] = [14, 8];
const UNNAMED = 'quorum';

export interface BracketRoom {
  readonly width: number;
  readonly labelWidth: number;
  readonly fontSize: number;
}

/** Labels wrap, so that they take about a fifth of the picture's width. */
export function bracketRoom(quorums: readonly NamedQuorum[], pictureWidth: number): BracketRoom {
  const fontSize = pictureWidth < 520 ? 13 : 15;
  const labels = quorums.map(({ label = UNNAMED }) => label);
  const widest = (texts: readonly string[]): number =>
    Math.max(0, ...texts.map((text) => textWidth(text, 'sans-measured', fontSize) + 4));
  const words = labels.flatMap(wrapPieces).map((word) => word.trimEnd());
  const labelWidth = Math.ceil(clamp(pictureWidth / 5, widest(words), widest(labels)));
  return {
    width: quorums.length > 0 ? quorums.length * LANE + LABEL_GAP + labelWidth : 0,
    labelWidth,
    fontSize,
  };
}

export interface Bracket extends Pick<NamedQuorum, 'members'> {
  /** One for each stretch of adjacent members. */
  readonly spans: readonly (readonly [top: number, bottom: number])[];
  readonly label: string;
  /** The middle of the label, and its height. */
  readonly y: number;
  readonly height: number;
}

function heightOf(label: string, { labelWidth, fontSize }: BracketRoom): number {
  let [lines, line] = [1, ''];
  for (const word of wrapPieces(label)) {
    line += word;
    if (textWidth(line.trim(), 'sans-measured', fontSize) > labelWidth) [lines, line] = [lines + 1, word];
  }
  return (1.2 * lines + 0.4) * fontSize;
}

export function bracketsOf(
  quorums: readonly NamedQuorum[],
  ids: readonly NodeId[],
  rows: readonly LogStrip[],
  room: BracketRoom,
): readonly Bracket[] {
  const spansOf = (members: readonly NodeId[]): Bracket['spans'] =>
    stretchesOf(ids.flatMap((id, i) => (members.includes(id) ? [i] : []))).map(([first, last]) => [
      rows[first]!.top + 3,
      rows[last]!.top + rows[last]!.height - 3,
    ]);
  const brackets = quorums.flatMap(({ members, label = UNNAMED }, i) => {
    const spans = spansOf(members);
    // A label is clearest beside rows that no other quorum has.
    const own = spansOf(
      members.filter((id) => quorums.every((other, j) => j === i || !other.members.includes(id))),
    );
    const [longest] = (own.length > 0 ? own : spans).toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]));
    return longest
      ? [{ members, spans, label, y: (longest[0] + longest[1]) / 2, height: heightOf(label, room) }]
      : [];
  });
  // Each label keeps clear of those above it, and leaves room for those below.
  let top = 0;
  let bottom = brackets.reduce((rest, { height }) => rest - height, rows.at(-1)!.top + rows.at(-1)!.height);
  for (const bracket of brackets.toSorted((a, b) => a.y - b.y)) {
    const half = bracket.height / 2;
    bracket.y = Math.max(top, Math.min(bracket.y - half, bottom)) + half;
    top = bracket.y + half;
    bottom += bracket.height;
  }
  return brackets;
}
