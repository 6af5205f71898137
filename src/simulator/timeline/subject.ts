/** What a picture is about, as data. A lesson names it or leaves it to the default, and every view draws it in its own way. */
import type { NodeId } from '../../engine/world.ts';
import type { Deletion } from './deletions.ts';
import type { MessageRecord } from './messages.ts';
import type { Stretch } from './schedule.ts';

/** A part of a picture, with the author's words for it. */
export type Labeled<T> = T & { readonly label?: string | undefined };

export type NamedQuorum = Labeled<{
  readonly members: readonly NodeId[];
  /** It is a counted set, which need not make a quorum even if all its members have done what is counted. */
  readonly isPartial?: boolean;
  /** Its members store an entry that is committed. */
  readonly isCommitted?: boolean;
  /** The ids of the messages that it counts. */
  readonly messages?: readonly number[] | undefined;
}>;

export interface Subject {
  /** The moment at which the picture rests. Labels describe that moment, and appear only there. */
  readonly at: number;
  /** The author has named it, so everything else recedes. */
  readonly isNamed: boolean;
  /** The other messages stay in the picture, because the reader may act on any of them next. */
  readonly keepsOthers?: boolean;
  readonly messages: readonly Labeled<MessageRecord>[];
  readonly nodes: readonly Labeled<{ readonly node: NodeId }>[];
  /** The nodes whose main value the stop has changed. */
  readonly changed: readonly NodeId[];
  readonly entries: readonly Labeled<{ readonly node: NodeId; readonly indexes: readonly number[] }>[];
  readonly deletions: readonly Labeled<Deletion>[];
  readonly quorums: readonly NamedQuorum[];
  readonly timers: readonly Labeled<{ readonly node: NodeId; readonly name: string }>[];
  /** The node whose view of the run is highlighted. */
  readonly observer?: NodeId | undefined;
}

export const emptySubject = (at: number): Subject => ({
  ...{ at, isNamed: false },
  ...{ messages: [], nodes: [], changed: [], entries: [], deletions: [], quorums: [], timers: [] },
});

/** What a move that the reader is invited to make acts on. */
export interface MoveTarget {
  readonly nodes: readonly NodeId[];
  /** The ids of messages in flight. */
  readonly messages: readonly number[];
  /** The sides of a partition that is still to be made. */
  readonly groups?: readonly (readonly NodeId[])[] | undefined;
  /** The move heals the network. */
  readonly heals?: boolean;
}

/** One or two quorums that a proof supposes. */
export interface RunQuorums {
  readonly kind: 'quorums';
  readonly nodes: readonly NodeId[];
  readonly quorums: readonly NamedQuorum[];
  readonly faulty?: readonly NodeId[];
}

/** Any two quorums of these sizes. With one size, both have it. */
export interface QuorumSizes {
  readonly kind: 'sizes';
  readonly nodes: number;
  /** What precedes the number in a node's name. */
  readonly prefix: string;
  readonly sizes: readonly Labeled<{ readonly size: number }>[];
  readonly faulty: number | undefined;
}

/** A run that a picture simulates for itself. */
export interface ComparedRun extends Stretch {
  readonly title: string;
  readonly subject: Subject;
  /** The labels of the claims that hold at its end. */
  readonly outcomes: readonly string[];
}

export interface RunComparison {
  readonly kind: 'runs';
  /** It starts at the first of its values. `{}` in the label stands for the value. */
  readonly slider: Labeled<{ readonly values: readonly number[] }> | undefined;
  runsAt(this: void, value: number | undefined): readonly ComparedRun[];
}

export interface TableCell {
  readonly text: string;
  /** It is drawn as an entry of this term, ballot or view. */
  readonly epoch?: number;
  readonly mark?: 'highlighted' | 'deleted';
}

/** The first row and the first column are headings. All rows have the same length. */
export interface FigureTable {
  readonly kind: 'table';
  readonly rows: readonly (readonly TableCell[])[];
}

/** The direction and the label of a cell such as `→ m`. */
export function arrowIn({ text }: TableCell): { readonly sign: string; readonly label: string } | undefined {
  const [, sign, label = ''] = /^([←→↑↓])(?: (.*))?$/.exec(text) ?? [];
  return sign === undefined ? undefined : { sign, label };
}

/** Whether it is a diagram of states: every other row and column holds only the arrows between its neighbors. */
export function isDiagram({ rows }: FigureTable): boolean {
  const fits = (cell: TableCell, x: number, y: number): boolean => {
    const sign = arrowIn(cell)?.sign;
    if (sign === undefined) return cell.text === '' || (x % 2 === 0 && y % 2 === 0);
    return '←→'.includes(sign) ? x % 2 === 1 && y % 2 === 0 : x % 2 === 0 && y % 2 === 1;
  };
  return rows.flat().some(arrowIn) && rows.every((row, y) => row.every((cell, x) => fits(cell, x, y)));
}

/** A picture of an argument, which takes the place of the run. */
export type Argument = RunQuorums | QuorumSizes | RunComparison | FigureTable;
