import { HAS_PANEL } from '../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the oscilloscope panel. */
export const scope: PanelKind = {
  id: 'scope',
  title: 'Signal',
  isThere: HAS_PANEL.scope,
  View: lazyPart(async () => (await import('./View.tsx')).OscilloscopeView),
};
