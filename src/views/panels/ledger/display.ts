/** Computes the ledger table: ballots by nodes, newest first. */
import type { LedgerCell, LedgerRow, ViewModel } from '../../../engine/view-model.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { type Hue, hueOfEpoch } from '../../shared/drawing/epoch.ts';

const describeCell = (
  node: string,
  state: string,
  value: string | undefined,
  report: string | undefined,
  forgotten: boolean,
): string =>
  `${node}: ${state}${value === undefined ? '' : ` ${value}`}${report === undefined ? '' : `, reported ${report}`}${forgotten ? ', and has forgotten it' : ''}`;

/** A cell's appearance. */
export type CellState = LedgerCell['state'] | 'forgotten';

/** One node's state in one ballot. */
export interface LedgerCellShape {
  readonly node: NodeId;
  readonly state: CellState;
  /** The label; may be empty. */
  readonly text: string;
  /** The same where there is no room for words. A promise shows the value that it reported. */
  readonly glyph: string;
  /** What was reported with a promise; empty for none, and once something was accepted. */
  readonly report: string;
  /** Changed by the current event. */
  readonly fresh: boolean;
  /** Part of the quorum that chose the value. */
  readonly isHighlighted: boolean;
  /** The accessible description. */
  readonly says: string;
}

/** One ballot. */
export interface LedgerRowShape {
  readonly key: string;
  readonly number: number;
  readonly by: NodeId;
  readonly hue: Hue;
  readonly cells: readonly LedgerCellShape[];
  readonly says: string;
  readonly chosen: boolean;
  /** Choosing its value violated a property. */
  readonly violates: boolean;
  /** It happened, or was chosen, just now. */
  readonly fresh: boolean;
}

export interface LedgerDisplay {
  readonly columns: readonly NodeId[];
  readonly rows: readonly LedgerRowShape[];
  readonly says: string;
  readonly quorums: string;
}

/** A moment as far as a ledger needs it. */
export interface LedgerMoment {
  readonly world: World;
  /** The history kept for property checks. */
  readonly history: unknown;
}

const GLYPHS: Readonly<Record<CellState, string>> = {
  none: '',
  // A check mark would read as an acceptance.
  promised: 'prom',
  accepted: '●',
  refused: 'nack',
  forgotten: 'prom',
};

const wordOf = (state: CellState): string =>
  state === 'none' ? '' : state === 'refused' ? 'rejected' : state;

function inWords({ node, state, value, report, forgotten }: LedgerCell): string {
  if (state === 'none') return `${node}: nothing`;
  return describeCell(node, wordOf(state), value, report, forgotten ?? false);
}

function cellShape(
  cell: LedgerCell,
  row: LedgerRow,
  old: LedgerCell | undefined,
  moved: boolean,
): LedgerCellShape {
  const state: CellState = cell.forgotten ? 'forgotten' : cell.state;
  // The arrow points from the earlier ballot, whose row is below.
  const report = state === 'promised' && cell.report !== undefined ? `↑${cell.report}` : '';
  const isSame =
    (old?.state ?? 'none') === cell.state &&
    old?.value === cell.value &&
    old?.report === cell.report &&
    (old?.forgotten ?? false) === (cell.forgotten ?? false);
  return {
    node: cell.node,
    state,
    text: cell.value ?? wordOf(cell.state),
    glyph: cell.value ?? (report.replace(/ @ \d+$/, '') || GLYPHS[state]),
    report,
    fresh: moved && !isSame,
    isHighlighted: row.chosen && state === 'accepted',
    says: inWords(cell),
  };
}

/** The ledger of a moment; undefined if there is none. `viewer`: only what that node can know. */
export function ledgerDisplay(
  now: LedgerMoment,
  before: LedgerMoment | undefined,
  viewModel: ViewModel,
  viewer: NodeId | undefined,
): LedgerDisplay | undefined {
  const ledger = viewModel.ledger?.(now.world, now.history, viewer);
  if (!ledger) return undefined;
  const was = before && viewModel.ledger?.(before.world, before.history, viewer);
  const rows = ledger.rows.map((row): LedgerRowShape => {
    const old = was?.rows.find(({ epoch, by }) => epoch.number === row.epoch.number && by === row.by);
    return {
      key: `${row.epoch.number} ${row.by}`,
      number: row.epoch.number,
      by: row.by,
      hue: hueOfEpoch(row.epoch, viewModel.firstEpoch),
      cells: row.cells.map((cell) =>
        cellShape(
          cell,
          row,
          old?.cells.find(({ node }) => node === cell.node),
          was !== undefined,
        ),
      ),
      says: row.says,
      chosen: row.chosen,
      violates: row.violates ?? false,
      fresh: was !== undefined && ((row.fresh ?? false) || row.chosen !== (old?.chosen ?? false)),
    };
  });
  return {
    columns: ledger.columns,
    rows,
    says: ledger.says,
    quorums: ledger.quorums,
  };
}

/** Nodes that know a ledger of their own. */
export function viewersOf({ world, history }: LedgerMoment, viewModel: ViewModel): readonly NodeId[] {
  return world.setup.cluster.ids.filter((id) => viewModel.ledger?.(world, history, id) !== undefined);
}
