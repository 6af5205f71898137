import { HAS_PANEL } from '../../engine/view-model-parts.ts';
import type { PanelKind } from '../Panel.tsx';
import { QuorumProgressView } from './View.tsx';

/** Registers the quorum progress panel. */
export const notebook: PanelKind = {
  id: 'notebook',
  title: 'Quorum progress',
  isThere: HAS_PANEL.notebook,
  beside: 'ledger',
  View: QuorumProgressView,
};
