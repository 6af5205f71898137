import type { Decided, LogCell, LogDisplay } from '../../../engine/view-model.ts';

/** Whether a server's entry is the one that is committed at its index, whether or not the server knows. */
export function isDecided(cell: LogCell, { bySlot }: LogDisplay, decided: Decided | undefined): boolean {
  const common = decided?.at(cell.index);
  return cell.text === common?.text && (bySlot === true || (common.epoch ?? cell.epoch) === cell.epoch);
}
