import type { Ledger, ViewModel } from '../../../engine/view-model.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';

let last:
  | { readonly moment: Moment; readonly viewModel: ViewModel; readonly ledger: Ledger | undefined }
  | undefined;

/** The ballots of a moment. They take time in proportion to their number, so the board and its description share them. */
export function ledgerAt(moment: Moment, viewModel: ViewModel): Ledger | undefined {
  if (last?.moment !== moment || last.viewModel !== viewModel)
    last = { moment, viewModel, ledger: viewModel.ledger?.(moment.world, moment.history) };
  return last.ledger;
}
