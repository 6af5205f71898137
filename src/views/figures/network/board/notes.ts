/** Places what a lesson or an explanation says of nodes and quorums. What finds no room goes below the board. Lengths are in px. */
import type { Quorum } from '../../../../engine/view-model.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { PlacedLabel } from '../../../shared/arrows/labels.ts';
import { inTwoLines } from '../../../shared/arrows/token-face.ts';
import { textWidth } from '../../../shared/drawing/text-width.ts';
import { fitBeside, joined, quorumNotes, type RowNote } from '../../../shared/logs/notes.ts';
import { nodeLabel } from '../../../shared/subject/subject-labels.ts';
import type { NodeShape } from '../node-shape.ts';
import type { LaneShape } from './lane-shape.ts';
import { levelOf } from './layout.ts';
import type { TrafficRequest } from './traffic.ts';

export interface BoardNotes {
  /** In a free lane, or below one of the nodes above the lanes. Their ids are the nodes that they are about. */
  readonly labels: readonly PlacedLabel[];
  /** After the ballots. */
  readonly beside: readonly RowNote[];
  readonly below: readonly RowNote[];
}

interface NoteRequest extends TrafficRequest {
  readonly quorums: readonly Quorum[];
  readonly nodes: readonly NodeShape[];
  readonly lanes: readonly LaneShape[];
  /** The lanes of each row that no link takes. */
  readonly counts: readonly number[];
  /** The width after the ballots. */
  readonly room: number;
}

export const NOTE_SIZE = 13;
/** The height of a tag on a node's rim. */
const TAG = 10;

const noteOn = (node: NodeId, text: string): RowNote => ({ nodes: [node], text, cells: [], tone: 'label' });

const widthOf = (lines: readonly string[], fontSize: number): number =>
  Math.max(...lines.map((line) => textWidth(line, 'sans-measured', fontSize))) + 10;

/** It ends at its acceptor. In the last row, which has none, it names its nodes. */
function inLane(
  { nodes, text: own }: RowNote,
  row: number,
  taken: readonly PlacedLabel[],
  request: NoteRequest,
): PlacedLabel | undefined {
  const { layout, fontSize, lanes, counts } = request;
  const isLast = row === layout.ring.length;
  const text = isLast ? `${nodes.join(' ')}: ${own}` : own;
  const width = widthOf([text], fontSize);
  const end = isLast ? layout.frame.left - 8 : layout.stretch[1] + 7;
  const y = Array.from({ length: counts[row]! }, (_, lane) => levelOf(layout, row, lane)).find((level) =>
    [...lanes, ...taken].every((one) => one.y !== level),
  );
  if (layout.ends === 'none' || y === undefined || width > end) return undefined;
  return {
    id: isLast ? '' : nodes[0]!,
    text,
    x: isLast ? width / 2 + 2 : end - width / 2,
    y,
    width,
    height: layout.tokenHeight,
    fontSize,
  };
}

/** It replaces the node's caption, and may reach over the gaps to those of its neighbors. */
function belowNode(
  { nodes: [id], text }: RowNote,
  others: readonly RowNote[],
  request: NoteRequest,
): PlacedLabel | undefined {
  const { layout, fontSize, nodes } = request;
  const { aside, ends, pitch } = layout;
  const { at, radius, fault, tag } = nodes.find((node) => node.id === id)!;
  const isAlone = others.every(
    ({ nodes: [other] }) => Math.abs(aside.indexOf(other!) - aside.indexOf(id!)) !== 1,
  );
  const room = Math.min(isAlone ? 2 * pitch - 44 : pitch, 2 * at.x) + 4;
  const lines = [[text], inTwoLines(text)].find((some) => widthOf(some, fontSize) <= room);
  if (ends !== 'stems' || !lines) return undefined;
  const height = lines.length * 1.25 * fontSize + 2;
  const y = at.y + radius + 5 + height / 2 + ((fault ?? tag) ? TAG : 0);
  if (y + height / 2 > layout.frame.head + 6) return undefined;
  return { id: id!, text: lines.join('\n'), x: at.x, y, width: widthOf(lines, fontSize), height, fontSize };
}

export function notesOf(request: NoteRequest): BoardNotes {
  const { marks, moment, layout, quorums, lanes, room } = request;
  const { ring, aside, frame } = layout;
  const saidOf = (ids: readonly NodeId[]): readonly RowNote[] =>
    ids.flatMap((node) =>
      [nodeLabel(marks, moment.index, node) ?? []].flat().map((text) => noteOn(node, text)),
    );
  const remarks = lanes.flatMap(({ row, remark, travelers }) =>
    remark === undefined ? [] : noteOn(ring[row] ?? travelers[0]!.message.from, remark),
  );
  const ofOthers = saidOf(aside);
  const ofRows = [...saidOf(ring), ...remarks.filter(({ nodes }) => ring.includes(nodes[0]!))];
  const sets = quorumNotes(quorums, ring);
  const fits = (notes: readonly RowNote[]): boolean =>
    fitBeside(notes, room - 8 - 15 * sets.length, ring.length * frame.rowHeight, frame.rowHeight, NOTE_SIZE);
  const beside = [[...ofRows, ...sets], sets].find(fits) ?? [];

  const labels: PlacedLabel[] = [];
  const left = [...new Set([...ofOthers, ...ofRows, ...remarks, ...sets])].filter((note) => {
    if (beside.includes(note) || note.isQuorum) return !beside.includes(note);
    const label = ofRows.includes(note)
      ? inLane(note, ring.indexOf(note.nodes[0]!), labels, request)
      : ofOthers.includes(note) && belowNode(note, ofOthers, request);
    if (label) labels.push(label);
    return !label;
  });
  // The last row costs no height, so the rows keep still if it takes what is left.
  const below = joined(left).filter((note) => {
    const label = !note.isQuorum && inLane(note, ring.length, labels, request);
    if (label) labels.push(label);
    return !label;
  });
  return { labels, beside, below };
}
