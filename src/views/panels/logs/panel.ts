import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { PanelKind } from '../Panel.tsx';
import { lastIndexIn } from './columns.ts';
import { LogsView } from './View.tsx';

const FEW_ENTRIES = 4;

/** The logs, one under the other. */
export const logs: PanelKind = {
  id: 'logs',
  title: 'Logs',
  isAvailable: HAS_PANEL.logs,
  isNarrow: (viewModel, moment) => lastIndexIn([moment], viewModel) <= FEW_ENTRIES,
  View: LogsView,
};
