/** Computes the table of values that each node received from each sender. */
import type { ReceivedCell, ReceivedRow, ViewModel, ValueDisplay } from '../../../engine/view-model.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { type Hue, hueOfTone } from '../../shared/drawing/epoch.ts';
import { receivedOf } from '../../shared/value/received-cache.ts';

const countsAsText = (as: string, why: string): string => `counts as ${as}${why ? `, ${why}` : ''}`;

/** A value and its color. */
export interface Chip {
  readonly text: string;
  readonly hue: Hue;
}

/** The value of a message that its receiver discarded. */
export interface DiscardedChip extends Chip {
  readonly signatures: ReceivedCellShape['signatures'];
}

/** A received value, and the values that others relayed for it. */
export interface ReceivedCellShape {
  /** The relay path, such as `C→L2`; unique within its row. */
  readonly path: string;
  readonly value: Chip | undefined;
  /** Further values from the same sender. */
  readonly moreValues: readonly Chip[];
  /** The round ended without a value. */
  readonly missing: boolean;
  readonly discarded: readonly DiscardedChip[];
  /** The value that a loyal sender would have sent, if different. */
  readonly original: string;
  readonly signatures: readonly { readonly signer: NodeId; readonly isValid: boolean }[];
  /** The value derived from the relayed ones, or the default for a missing one. */
  readonly counts: Chip | undefined;
  readonly why: string;
  /** It has relayed values, and so can expand. */
  readonly folds: boolean;
  /** The relayed values; empty while collapsed. */
  readonly relayed: readonly ReceivedCellShape[];
  /** Received in the current event. */
  readonly fresh: boolean;
  /** The accessible description. */
  readonly says: string;
}

/** Votes for one word: how many, and their share of all. */
export interface Share extends Chip {
  readonly count: number;
  readonly share: number;
}

/** The values that one node received. */
export interface ReceivedRowShape {
  readonly node: NodeId;
  readonly label: string;
  readonly traitor: boolean;
  readonly cells: readonly (ReceivedCellShape | undefined)[];
  /** The votes by word, most first; a strict majority passes the middle of the bar. */
  readonly votes: readonly Share[];
  readonly result: Chip | undefined;
  readonly why: string;
  /** The result came just now. */
  readonly fresh: boolean;
}

export interface ReceivedDisplay {
  readonly columns: readonly { readonly node: NodeId; readonly label: string }[];
  readonly rows: readonly ReceivedRowShape[];
  readonly result: string;
  readonly says: string;
  /** Explains the mark on discarded messages; empty if there are none. */
  readonly key: string;
}

/** The mark on a discarded message. Striking it out would not do, because that marks the honest value. */
export const DISCARDED = '✕';

const chipOf = (word: ValueDisplay | undefined): Chip | undefined =>
  word && { text: word.text, hue: hueOfTone(word.tone) };

const wayOf = ({ path }: ReceivedCell): string => path.join('→');

const signersInWords = (signatures: ReceivedCell['signatures'] = []): string =>
  signatures.length > 0
    ? `signed by ${signatures.map(({ signer, isValid }) => (isValid ? signer : `${signer} (invalid)`)).join(', ')}`
    : '';

function inWords(cell: ReceivedCell, isObserver: boolean): string {
  const { value, missing, original, majority: counts, why, signatures, discarded = [] } = cell;
  const what = value ? value.text : discarded.length > 0 ? '' : missing ? 'no value' : 'nothing yet';
  return [
    what,
    isObserver && original && what !== '' ? `a lie: should be ${original.text}` : '',
    signersInWords(signatures),
    ...(cell.moreValues ?? []).map(({ text }) => `also ${text}`),
    ...discarded.map((one) => {
      const signers = signersInWords(one.signatures);
      return `discarded ${one.value.text}${signers === '' ? '' : `, ${signers}`}: ${one.why}`;
    }),
    cell.relayed.length > 0 && counts ? countsAsText(counts.text, why ?? '') : '',
  ]
    .filter((part) => part !== '')
    .join('; ');
}

function cellShape(
  cell: ReceivedCell,
  was: ReceivedCell | undefined,
  moved: boolean,
  isObserver: boolean,
  isOpen: boolean,
): ReceivedCellShape {
  const relayed = isOpen
    ? cell.relayed.map((one, i) => cellShape(one, was?.relayed[i], moved, isObserver, isOpen))
    : [];
  const isNew = moved && (cell.value?.text !== was?.value?.text || cell.missing !== (was?.missing ?? false));
  return {
    path: wayOf(cell),
    value: chipOf(cell.value),
    moreValues: cell.moreValues?.map((word) => chipOf(word)!) ?? [],
    missing: cell.missing,
    discarded: cell.discarded?.map(({ value, signatures = [] }) => ({ ...chipOf(value)!, signatures })) ?? [],
    original: isObserver && (cell.value || !cell.discarded) ? (cell.original?.text ?? '') : '',
    signatures: cell.signatures ?? [],
    counts: cell.relayed.length > 0 || cell.missing ? chipOf(cell.majority) : undefined,
    why: cell.why ?? '',
    folds: cell.relayed.length > 0,
    relayed,
    fresh: (cell.fresh ?? false) || isNew,
    says: inWords(cell, isObserver),
  };
}

/** The votes by word, most first. */
export function sharesOf(votes: readonly ValueDisplay[]): readonly Share[] {
  const counts = new Map<string, Share>();
  for (const vote of votes) {
    const count = (counts.get(vote.text)?.count ?? 0) + 1;
    counts.set(vote.text, { ...chipOf(vote)!, count, share: count / votes.length });
  }
  return [...counts.values()].sort((a, b) => b.count - a.count);
}

function rowShape(
  row: ReceivedRow,
  was: ReceivedRow | undefined,
  moved: boolean,
  viewpoint: NodeId | undefined,
  open: string,
): ReceivedRowShape {
  const isOpen = (cell: ReceivedCell) => `${row.node} ${wayOf(cell)}` === open;
  return {
    node: row.node,
    label: row.label,
    traitor: row.traitor,
    cells: row.cells.map(
      (cell, i) => cell && cellShape(cell, was?.cells[i], moved, viewpoint === undefined, isOpen(cell)),
    ),
    votes: sharesOf(row.votes),
    result: chipOf(row.result),
    why: row.why,
    fresh: moved && row.result?.text !== was?.result?.text,
  };
}

const reasonsIn = (cell: ReceivedCell | undefined): readonly string[] =>
  cell ? [...(cell.discarded ?? []).map(({ why }) => why), ...cell.relayed.flatMap(reasonsIn)] : [];

function keyOf(rows: readonly ReceivedRow[]): string {
  const reasons = new Set(rows.flatMap(({ cells }) => cells.flatMap(reasonsIn)));
  return reasons.size === 0 ? '' : `${DISCARDED} discarded: ${[...reasons].join(' or ')}`;
}

/**
 * Undefined if the protocol has no such table. `viewpoint` limits it to one node's knowledge. `open` is the
 * expanded cell, by row and path. `history` supplies the discarded messages.
 */
export function receivedDisplay(
  world: World,
  before: World | undefined,
  viewModel: ViewModel,
  viewpoint: NodeId | undefined,
  open: string,
  history?: unknown,
): ReceivedDisplay | undefined {
  const received = receivedOf(viewModel, world, history);
  if (!received) return undefined;
  const was = before && receivedOf(viewModel, before);
  const rows =
    viewpoint === undefined ? received.rows : received.rows.filter(({ node }) => node === viewpoint);
  return {
    columns: received.columns,
    rows: rows.map((row) =>
      rowShape(
        row,
        was?.rows.find(({ node }) => node === row.node),
        was !== undefined,
        viewpoint,
        open,
      ),
    ),
    result: received.result,
    says: viewpoint === undefined ? received.says : '',
    key: keyOf(rows),
  };
}
