import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';
import { receivedOf } from './table-cache.ts';

/** Registers the received values panel. */
export const received: PanelKind = {
  id: 'received',
  title: 'Values received',
  isAvailable: (viewModel, world) => receivedOf(viewModel, world) !== undefined,
  isWide: true,
  View: lazyPart(async () => (await import('./View.tsx')).ReceivedView),
};
