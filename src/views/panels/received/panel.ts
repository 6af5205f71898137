import type { ReceivedRow } from '../../../engine/view-model.ts';
import { lazyPart } from '../../ui/lazy.tsx';
import type { PanelKind } from '../Panel.tsx';
import { receivedOf } from './table-cache.ts';

/** The most that a narrow table holds. */
const [COLUMNS, CHARACTERS] = [5, 2];

const isShort = ({ cells }: ReceivedRow): boolean =>
  cells.length <= COLUMNS &&
  cells.every((cell) => !cell?.moreValues?.length && (cell?.value?.text.length ?? 0) <= CHARACTERS);

/** Registers the received values panel. */
export const received: PanelKind = {
  id: 'received',
  title: 'Values received',
  isAvailable: (viewModel, world) => receivedOf(viewModel, world) !== undefined,
  isWide: true,
  isNarrow: (viewModel, { world }) =>
    viewModel.scenery !== 'camp' && receivedOf(viewModel, world)?.rows.every(isShort) === true,
  View: lazyPart(async () => (await import('./View.tsx')).ReceivedView),
};
