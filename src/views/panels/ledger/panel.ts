import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { PanelKind } from '../Panel.tsx';
import { LedgerView } from './View.tsx';

/** Who promised and accepted what in which ballot. */
export const ledger: PanelKind = {
  id: 'ledger',
  title: 'Ledger',
  isAvailable: HAS_PANEL.ledger,
  View: LedgerView,
};
