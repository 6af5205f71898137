import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the state machines panel. */
export const machine: PanelKind = {
  id: 'machine',
  title: 'State machines',
  isAvailable: HAS_PANEL.machine,
  View: lazyPart(async () => (await import('./View.tsx')).MachineView),
};
