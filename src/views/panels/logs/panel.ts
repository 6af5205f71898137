import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import type { PanelKind } from '../Panel.tsx';
import { LogsView } from './View.tsx';

/** The logs, one under the other. */
export const logs: PanelKind = {
  id: 'logs',
  title: 'Logs',
  isAvailable: HAS_PANEL.logs,
  View: LogsView,
};
