/** The column after the logs: the sets that servers belong to, and what is said of a row or a quorum. Lengths are in px. */
import type { Membership, Quorum } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { textWidth, wrappedText } from '../drawing/text-width.ts';
import { setsInWords } from '../labels/membership.ts';
import type { Marks } from '../subject/marks.ts';
import { type CellShape, cellShapeOf, widthOfCells } from '../value/cell-shape.ts';
import { cellAt, type LogReading } from '../value/entries.ts';

export interface RowNote {
  /** The row that it is about, or the members of its quorum. */
  readonly nodes: readonly NodeId[];
  readonly text: string;
  /** The entries that have been overwritten. */
  readonly cells: readonly CellShape[];
  readonly tone: 'label' | 'deleted' | 'status' | 'ok' | 'bad' | 'accent' | 'second' | 'pending';
  readonly isQuorum?: true;
}

/** A configuration, drawn as a line with a stud at each member. */
export interface Rail {
  readonly name: string;
  readonly members: readonly NodeId[];
  readonly says: string;
}

export interface Notes {
  readonly rails: readonly Rail[];
  readonly notes: readonly RowNote[];
}

/** Narrower notes go below the rows. */
export const NARROWEST_NOTES = 72;
/** More overwritten entries than this are left out. */
const MOST = 2;
/** The widths of a configuration's line, which has a name above it, and of a quorum's. */
export const [RAIL, QUORUM] = [30, 12];
export const LINE = 16;

/** The author's label for each row, and what the row has lost. `now` is the index of the moment shown. */
export function rowNotes(
  reading: LogReading,
  { subject, isHarm }: Marks,
  now: number,
  firstEpoch: number | undefined,
): readonly RowNote[] {
  const labeled =
    subject?.at === now ? [...subject.entries, ...subject.nodes].filter(({ label }) => label) : [];
  const nodes = new Set([...reading.deletions, ...labeled].map(({ node }) => node));
  return [...nodes].map((node) => {
    const deletion = reading.deletions.find((one) => one.node === node);
    const own = [...new Set(labeled.flatMap((one) => (one.node === node ? one.label! : [])))].join('; ');
    const cells = (deletion?.entries ?? [])
      .filter(({ index }) => cellAt(reading.logs.get(node)!, index))
      .slice(0, MOST)
      .map((entry) => ({
        ...cellShapeOf(entry, { fontSize: 13, room: 70, firstEpoch }),
        marks: entry.marks,
      }));
    return !deletion || (own && (isHarm || !deletion.label))
      ? { nodes: [node], cells, text: own, tone: 'label' }
      : {
          nodes: [node],
          cells,
          text: deletion.label ?? (deletion.isLost ? 'lost' : 'deleted'),
          tone: 'deleted',
        };
  });
}

/** Green is for a decision. Two quorums that a lesson compares differ in color. */
export const quorumNotes = (quorums: readonly Quorum[], servers: readonly NodeId[]): readonly RowNote[] =>
  quorums
    .map(({ members, says, decides, tone }, i): RowNote => ({
      nodes: servers.filter((id) => members.includes(id)),
      text: says,
      cells: [],
      tone: tone === 'accent' ? (i % 2 ? 'second' : 'accent') : decides ? (tone ?? 'ok') : 'pending',
      isQuorum: true,
    }))
    .filter(({ nodes }) => nodes.length > 0)
    .slice(-2);

/** A line for each configuration. There are none while all servers agree that each of them is a member. */
export function railsOf(membership: Membership | undefined): readonly Rail[] {
  if (!membership || membership.sets.length + membership.learners.length + membership.outside.length < 2)
    return [];
  return setsInWords(membership)
    .filter(({ kind }) => kind !== 'other')
    .map(({ kind, name, needed, members }) => ({
      name: kind === 'now' ? 'voters' : name,
      members,
      says: `${name}: ${needed}`,
    }));
}

/** The index of the configuration whose members a quorum counts, or -1. Such a quorum needs no line of its own. */
export const railOf = ({ nodes }: RowNote, rails: readonly Rail[]): number =>
  rails.findIndex(
    ({ members }) => members.length === nodes.length && nodes.every((id) => members.includes(id)),
  );

/** The room that lines take before the text. */
export function linesWidth({ rails, notes }: Notes): number {
  const own = notes.filter((note) => note.isQuorum && railOf(note, rails) < 0).length;
  return rails.length * RAIL + (own && (own + 0.5) * QUORUM);
}

const measure = (text: string, fontSize: number): number => textWidth(text, 'sans-measured', fontSize);

/** The height of a note that is `room` wide, or Infinity if one of its words is wider. */
export function heightOf({ text, cells }: RowNote, room: number, fontSize: number): number {
  const { width, lines } = wrappedText(text, room - 8, (line) => measure(line, fontSize));
  if (width > room - 8 || widthOfCells(cells) > room) return Infinity;
  const isInline = lines <= 1 && widthOfCells(cells) + width + 12 <= room;
  return cells.length === 0 ? lines * LINE + 2 : cells[0]!.height + 2 + (isInline ? 0 : lines * LINE + 2);
}

/** Whether the notes fit their column. Otherwise they all go below the rows. */
export const fitBeside = (
  notes: readonly RowNote[],
  room: number,
  height: number,
  rowHeight: number,
  fontSize: number,
): boolean =>
  room >= NARROWEST_NOTES - QUORUM &&
  notes.every(
    (note) => note.isQuorum ?? heightOf(note, room, fontSize) <= Math.max(rowHeight, 3 * LINE) + 4,
  ) &&
  notes.reduce((sum, note) => sum + heightOf(note, room, fontSize), 0) <= height;

/** For the lines below the rows: notes that say the same are joined, and each names its rows. */
export function joined(notes: readonly RowNote[]): readonly RowNote[] {
  const alike = new Map<unknown, RowNote>();
  for (const note of notes) {
    const key = note.isQuorum ? note : [note.text, ...note.cells.map(({ text }) => text)].join();
    alike.set(key, { ...note, nodes: [...(alike.get(key)?.nodes ?? []), ...note.nodes] });
  }
  return [...alike.values()];
}

export const prefixOf = ({ nodes, text, isQuorum }: RowNote): string =>
  isQuorum || text.startsWith(`${nodes.join(' ')} `) ? '' : nodes.join(' ');

/** The height of those lines. */
export function footerHeight(notes: readonly RowNote[], width: number): number {
  let [lines, used] = [0, Infinity];
  for (const note of notes) {
    const own = measure(`${prefixOf(note)} ${note.text}`, 13) + widthOfCells(note.cells) + 26;
    if (used + own > width) [lines, used] = [lines + Math.ceil(own / width), 0];
    used += own;
  }
  return lines * (notes.some(({ cells }) => cells.length > 0) ? 25 : LINE + 3);
}
