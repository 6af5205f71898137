/** Lazily loaded components that several pages share. */
import { lazyPart } from '../../../views/ui/lazy.tsx';

export const Notice = lazyPart(async () => (await import('../../../views/ui/Notice.tsx')).Notice);

export const SelectionMenu = lazyPart(async () => (await import('./SelectionMenu.tsx')).SelectionMenu, {
  isWanted: ({ selection }) => selection !== undefined,
});

export const PartitionDialog = lazyPart(async () => (await import('./PartitionDialog.tsx')).PartitionDialog);

export const HelpDialog = lazyPart(async () => (await import('../../shell/HelpDialog.tsx')).HelpDialog);

export const RuleCard = lazyPart(async () => (await import('./RuleCard.tsx')).RuleCard);

/** Lazy because it depends on d3-zoom and d3-brush. */
export const SpaceTimeView = lazyPart(
  async () => (await import('../../../views/figures/space-time/View.tsx')).SpaceTimeView,
);
