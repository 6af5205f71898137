import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the panel of client reads and writes. */
export const operations: PanelKind = {
  id: 'operations',
  title: 'Reads and writes',
  isAvailable: HAS_PANEL.operations,
  isLow: true,
  View: lazyPart(async () => (await import('./View.tsx')).OperationsView),
};
