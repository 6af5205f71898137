/** Draws the column after the logs. Lengths are in px. */
import type { ReactElement } from 'react';
import type { NodeId } from '../../../engine/world.ts';
import { memoByShape } from '../drawing/memo.ts';
import { Cell } from '../value/Cell.tsx';
import type { RowFrame } from './frame.ts';
import { heightOf, linesWidth, type RowNote, type Notes, prefixOf } from './notes.ts';
import { stacked } from './stack.ts';
import { SetLines } from './SetLines.tsx';

function NoteText({ note, prefix }: { readonly note: RowNote; readonly prefix: string }): ReactElement {
  const { cells, text, nodes, isQuorum } = note;
  // Inside the highlight, a name cannot seem to belong to the note before it.
  const name = <span translate="no">{`${prefix}: `}</span>;
  return (
    <>
      {!prefix && !isQuorum && <span className="visually-hidden">{`${nodes.join(', ')}: `}</span>}
      {prefix && cells.length > 0 && name}
      {cells.map((cell, i) => (
        <Cell key={i} cell={cell} />
      ))}
      <span>
        <mark>
          {prefix && cells.length === 0 && name}
          {text}
        </mark>
      </span>
      {isQuorum && <span className="visually-hidden">{` (${nodes.join(', ')})`}</span>}
    </>
  );
}

interface Props extends Notes {
  readonly layout: RowFrame;
  /** The notes that stand below the rows instead. A quorum among them keeps its lines. */
  readonly below: readonly RowNote[];
  /** Where those begin, if not right below the rows. */
  readonly belowTop?: number;
  /** Where the logs end. */
  readonly left: number;
  readonly fontSize: number;
}

function NotesView({ layout, rails, notes, below, belowTop, left, fontSize }: Props): ReactElement {
  const { heights, ring, width } = layout;
  const levelOf = (id: NodeId): number => {
    const row = heights.rows[ring.indexOf(id)]!;
    return row.top + row.height / 2;
  };
  const all = [...notes, ...below.filter(({ isQuorum }) => isQuorum)];
  const textAt = left + linesWidth({ rails, notes: all }) + 8;
  const placed = stacked(
    all.map((note) => {
      // A label is clearest beside a member that no other quorum or note has.
      const own = note.nodes.filter((id) =>
        all.every((other) => other === note || !other.nodes.includes(id)),
      );
      const levels = (note.isQuorum && own.length > 0 ? own : note.nodes).map(levelOf);
      const height = notes.includes(note) ? heightOf(note, width - textAt, fontSize) : 12;
      return { note, height, y: levels.toSorted((a, b) => a - b)[Math.floor((levels.length - 1) / 2)]! };
    }),
    heights.header.top,
    layout.height,
  );
  const quorums = placed.flatMap(({ note, y }) =>
    note.isQuorum ? { note, y: notes.includes(note) ? y : undefined } : [],
  );
  return (
    <>
      <SetLines {...{ layout, rails, quorums, left, textAt, levelOf }} />
      {placed.map(
        ({ note, y }) =>
          notes.includes(note) && (
            <p
              key={`${note.nodes.join()} ${note.tone}`}
              className="log-note"
              data-tone={note.tone}
              aria-hidden={note.tone === 'status' || undefined}
              style={{ left: textAt, top: y, width: width - textAt, fontSize }}
            >
              <NoteText note={note} prefix="" />
            </p>
          ),
      )}
      {below.length > 0 && (
        <div className="log-footer" style={{ top: belowTop ?? layout.height }}>
          {below.map((note, i) => (
            <p key={i} className="log-note" data-tone={note.tone}>
              <NoteText note={note} prefix={prefixOf(note)} />
            </p>
          ))}
        </div>
      )}
    </>
  );
}

export const NoteColumn = memoByShape(NotesView, 'rails', 'notes', 'below');
