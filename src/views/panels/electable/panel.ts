import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Who could win an election now, and why. */
export const electable: PanelKind = {
  id: 'electable',
  title: 'Who could win?',
  isAvailable: HAS_PANEL.electable,
  View: lazyPart(async () => (await import('./View.tsx')).ElectableView),
};
