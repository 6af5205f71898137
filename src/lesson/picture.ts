/** The views that can be a stop's main picture: the network, the sequence diagram, the argument of a `figure` block, or one of the panels. */
export const pictures = [
  'network',
  'sequence',
  'argument',
  'certificates',
  'operations',
  'logs',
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

export type Picture = (typeof pictures)[number];

/** Earlier names of panels, which lessons, archives, class journals and saved presentations still contain. */
const EARLIER_PANELS: ReadonlyMap<string, string> = new Map([
  ['stage', 'network'],
  ['places', 'certificates'],
  ['slots', 'certificates'],
  ['notebook', 'quorum-progress'],
  ['progress', 'quorum-progress'],
  ['heard', 'received'],
  ['scope', 'signal'],
  ['rules', 'algorithm'],
  ['score', 'space-time'],
]);

export const currentPanelName = (name: string): string => EARLIER_PANELS.get(name) ?? name;
