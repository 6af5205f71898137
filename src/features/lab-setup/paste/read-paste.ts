/**
 * Reads a pasted state in stages: tokens, groups, rows, named fields, and then the protocol's own reading. Each
 * stage passes on what it does not understand, so every token ends up in the grid, in a note or in an error.
 */
import type { Protocol } from '../../../engine/protocol.ts';
import { listInWords } from '../../../engine/words.ts';
import { encodeGrid, gridProblem, rowName, sizeProblem, sizeRangeOf } from '../../../playback/lab/grid.ts';
import { stateModelOf } from '../../../protocols/kit/states/model.ts';
import { readPaxos } from './acceptors.ts';
import { noteUnusedFields, type PasteReading } from './cells.ts';
import type { PasteContext } from './fields.ts';
import { type Notation, PAXOS, RAFT, VR } from './notation.ts';
import { rowsOf } from './rows.ts';
import { readRaft, readVr } from './servers.ts';
import type { Row } from './tables.ts';
import { PasteError } from './tokens.ts';
import { isPasted, wholeCluster } from './whole-cluster.ts';

export const MAX_PASTE = 10_000;

/** Either a problem, or the readings that fit, the likeliest first. */
export interface Paste {
  readonly readings: readonly PasteReading[];
  readonly problem?: string;
  /** The number of rows up to the last one that was pasted. */
  readonly extent?: number;
}

interface Reader {
  readonly notation: Notation;
  readonly read: (rows: readonly Row[], context: PasteContext) => readonly PasteReading[];
}

const READERS: Readonly<Record<string, Reader>> = {
  terms: { notation: RAFT, read: readRaft },
  views: { notation: VR, read: readVr },
  ballots: { notation: PAXOS, read: readPaxos },
};

/** Says which pasted names differ from the lab's, because the answers use only the latter. */
function describeRenaming(rows: readonly Row[], nameOf: (row: number) => string): readonly string[] {
  const renamed = rows.flatMap(({ label }, row) => {
    const isObvious = label?.number === row + 1 && (label.kind === 'node' || /^\p{L}?\d+$/u.test(label.text));
    return !label || isObvious ? [] : [`${label.text} is ${nameOf(row)}`];
  });
  return renamed.length === 0 ? [] : [`The lab numbers the rows from 1, so your ${listInWords(renamed)}.`];
}

/** The protocol must have a state model. Each grid has at least `size` rows, which is the size of the cluster. */
export function readPaste(text: string, protocol: Protocol, size = 0): Paste {
  if (text.length > MAX_PASTE)
    return {
      readings: [],
      problem: `Paste only the state: at most ${MAX_PASTE.toLocaleString('en')} characters.`,
    };
  const model = stateModelOf(protocol)!;
  if (!model.notation)
    return {
      readings: [],
      problem: `Pasted states of ${protocol.title} cannot be read. Type the state into the table.`,
    };
  const { notation, read } = READERS[model.notation]!;
  const notes = new Set<string>();
  const context: PasteContext = { notation, note: (note) => notes.add(note), unchecked: new Set() };
  try {
    const pasted = rowsOf(text, context);
    const rows = pasted.length === 0 ? [] : wholeCluster(pasted, size, sizeRangeOf(protocol, model)[1]);
    const problem = sizeProblem(protocol, model, rows.length);
    if (problem !== undefined)
      return { readings: [], problem: [problem, ...[...notes].slice(0, 3)].join(' ') };
    for (const { fields } of rows) noteUnusedFields(fields, context);
    const all = read(rows, context);
    const valid = all.filter(({ grid }) => gridProblem(protocol, model, grid) === undefined);
    // A caption such as “Entries are (term, index)” settles which reading comes first.
    const isStated = ({ label }: PasteReading): number =>
      Number(label !== undefined && text.toLowerCase().replace(/\s/g, '').includes(label.replace(/\s/g, '')));
    const renaming = describeRenaming(rows, (row) => rowName(protocol, model, row));
    const readings = (valid.length > 0 ? valid : all.slice(0, 1))
      .toSorted((a, b) => isStated(b) - isStated(a))
      .filter(
        ({ grid }, i, list) => list.findIndex((other) => encodeGrid(other.grid) === encodeGrid(grid)) === i,
      )
      .map((reading) => ({
        ...reading,
        notes: [...notes, ...reading.notes, ...renaming],
        unchecked: [...context.unchecked, ...(reading.unchecked ?? [])],
      }));
    return { readings, extent: rows.findLastIndex(isPasted) + 1 };
  } catch (error) {
    if (error instanceof PasteError) return { readings: [], problem: error.message };
    throw error;
  }
}
