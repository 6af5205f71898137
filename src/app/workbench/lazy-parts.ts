/** The pictures, panels, menus and dialogs that load when they are first shown. */
import { lazyPart } from '../../views/ui/lazy.tsx';

export const SelectionMenu = lazyPart(async () => (await import('./SelectionMenu.tsx')).SelectionMenu, {
  isWanted: ({ selection }) => selection !== undefined,
});

export const PartitionDialog = lazyPart(async () => (await import('./PartitionDialog.tsx')).PartitionDialog);

export const HelpDialog = lazyPart(async () => (await import('../shell/HelpDialog.tsx')).HelpDialog);

export const RuleCard = lazyPart(async () => (await import('./RuleCard.tsx')).RuleCard);

/** Lazy because it depends on d3-zoom and d3-brush. */
export const SpaceTimeView = lazyPart(
  async () => (await import('../../views/figures/space-time/View.tsx')).SpaceTimeView,
);

export const PictureSwitch = lazyPart(async () => (await import('./PictureSwitch.tsx')).PictureSwitch);

export const PanelMenu = lazyPart(async () => (await import('./PanelMenu.tsx')).PanelMenu);

export const SequenceFigure = lazyPart(async () => (await import('./SequenceFigure.tsx')).SequenceFigure);

export const MainPanel = lazyPart(async () => (await import('./Panels.tsx')).MainPanel);

export const QuorumOverlap = lazyPart(
  async () => (await import('../../views/figures/quorum-system/Overlap.tsx')).QuorumOverlap,
);

export const TableFigure = lazyPart(
  async () => (await import('../../views/figures/table/View.tsx')).TableFigure,
);

export const ValleyView = lazyPart(
  async () => (await import('../../views/figures/camp/valley/View.tsx')).ValleyView,
);

export const BothRunsFigure = lazyPart(async () => (await import('./BothRunsFigure.tsx')).BothRunsFigure);
