import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** The contents of the messages in flight. */
export const messages: PanelKind = {
  id: 'messages',
  title: 'Messages',
  isAvailable: () => true,
  isExtra: true,
  isLow: true,
  isNarrow: () => true,
  View: lazyPart(async () => (await import('./View.tsx')).MessagesView),
};
