import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the signal panel. */
export const signal: PanelKind = {
  id: 'signal',
  title: 'Signal',
  isAvailable: HAS_PANEL.signal,
  View: lazyPart(async () => (await import('./View.tsx')).SignalView),
};
