import { drawsBoard } from '../../engine/view-model-parts.ts';
import type { ViewModel } from '../../engine/view-model.ts';
import type { World } from '../../engine/world.ts';

/** The panels a step may ask for. */
export const panels = [
  'network',
  'certificates',
  'operations',
  'logs',
  'algorithm',
  'space-time',
  'inspector',
  'properties',
  'machine',
  'ledger',
  'quorum-progress',
  'received',
  'signal',
  'electable',
  'members',
  'messages',
] as const;

/** A screen has places of its own for these. */
const OWN_PLACE = ['network', 'algorithm', 'space-time', 'inspector'] as const;

/** A panel that `views/panels/panels.ts` lists, and that a figure draws. */
type FigurePanel = Exclude<(typeof panels)[number], (typeof OWN_PLACE)[number]>;

const figurePanels = panels.filter((id): id is FigurePanel => OWN_PLACE.every((own) => own !== id));

/** The views that can be a stop's main picture: the network, the sequence diagram, the argument of a `figure` block, or one of the panels. */
export const pictures = ['network', 'sequence', 'argument', ...figurePanels] as const;

export type Picture = (typeof pictures)[number];

/** The main picture where nobody has named one. */
export const usualPicture = (viewModel: ViewModel, world: World): Picture =>
  drawsBoard(viewModel, world) ? 'ledger' : 'network';

/** A picture of a whole running system, whose code is loaded by itself. */
export type SystemPicture = 'network' | 'logs' | 'ledger' | NonNullable<ViewModel['scenery']>;

/** The one that a figure with this `focus` waits for. */
export const systemPicture = (viewModel: ViewModel, focus: Picture | undefined): SystemPicture =>
  viewModel.scenery ??
  (focus === 'logs' ? focus : viewModel.boardNodes && focus !== 'network' ? 'ledger' : 'network');
