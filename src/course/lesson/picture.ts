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
