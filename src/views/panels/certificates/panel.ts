import { HAS_PANEL } from '../../../engine/view-model-parts.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';

/** Registers the panel of signatures per sequence number. */
export const certificates: PanelKind = {
  id: 'certificates',
  title: 'Certificates',
  isAvailable: HAS_PANEL.certificates,
  View: lazyPart(async () => (await import('./View.tsx')).CertificatesView),
};
