import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** The status of every property. */
export const properties: PanelKind = {
  id: 'properties',
  title: 'Properties',
  isAvailable: () => true,
  isFallback: true,
  isLow: true,
  View: lazyPart(async () => (await import('./PropertiesPanel.tsx')).PropertiesPanel),
};
