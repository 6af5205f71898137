/** All panels, in the order in which they are offered. */
import { electable } from './electable/panel.ts';
import { received } from './received/panel.ts';
import { ledger } from './ledger/panel.ts';
import { logs } from './logs/panel.ts';
import { machine } from './machine/panel.ts';
import { members } from './members/panel.ts';
import { quorumProgress } from './quorum-progress/panel.ts';
import { operations } from './operations/panel.ts';
import type { PanelKind } from './Panel.tsx';
import { certificates } from './certificates/panel.ts';
import { signal } from './signal/panel.ts';
import { messages } from './messages/panel.ts';
import { properties } from './properties/panel.ts';

export const panels: readonly PanelKind[] = [
  certificates,
  operations,
  logs,
  machine,
  electable,
  ledger,
  quorumProgress,
  signal,
  received,
  members,
  messages,
  properties,
];
