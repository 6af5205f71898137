/** The views that can be a stop's main picture: the network (`stage`), the sequence diagram, or one of the panels. */
export const pictures = [
  'stage',
  'sequence',
  'places',
  'operations',
  'logs',
  'properties',
  'machine',
  'ledger',
  'notebook',
  'heard',
  'scope',
  'electable',
  'members',
  'messages',
] as const;

export type Picture = (typeof pictures)[number];
