import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

const FEW_COLUMNS = 2;

/** Registers the state machines panel. */
export const machine: PanelKind = {
  id: 'machine',
  title: 'State machines',
  isAvailable: HAS_PANEL.machine,
  isNarrow: (viewModel, { world }) =>
    world.nodes.every(
      (node) => viewModel.machine(node).length + (viewModel.sessions?.(node).length ?? 0) <= FEW_COLUMNS,
    ),
  View: lazyPart(async () => (await import('./View.tsx')).MachineView),
};
