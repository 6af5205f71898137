import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { PanelKind } from '../Panel.tsx';
import { QuorumProgressView } from './View.tsx';

/** Registers the quorum progress panel. */
export const quorumProgress: PanelKind = {
  id: 'quorum-progress',
  title: 'Quorum progress',
  isAvailable: HAS_PANEL['quorum-progress'],
  beside: 'ledger',
  View: QuorumProgressView,
};
