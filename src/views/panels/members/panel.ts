import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the members panel. */
export const members: PanelKind = {
  id: 'members',
  title: 'Members',
  isAvailable: HAS_PANEL.members,
  View: lazyPart(async () => (await import('./View.tsx')).MembersView),
};
