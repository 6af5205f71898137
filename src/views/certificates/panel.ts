import { HAS_PANEL } from '../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the panel of signatures per sequence number. */
export const places: PanelKind = {
  id: 'places',
  title: 'Certificates',
  isThere: HAS_PANEL.places,
  View: lazyPart(async () => (await import('./View.tsx')).CertificatesView),
};
