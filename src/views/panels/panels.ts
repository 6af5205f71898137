/** All panels, in the order in which they are offered. */
import type { ReceivedRow } from '../../engine/view-model.ts';
import { HAS_PANEL } from '../../engine/view-model-parts.ts';
import { logsIn } from '../shared/value/entries.ts';
import { lazyPart } from '../ui/lazy.tsx';
import { LogsView } from './logs/View.tsx';
import type { PanelKind } from './Panel.tsx';
import { QuorumProgressView } from './quorum-progress/View.tsx';
import { receivedOf } from '../shared/value/received-cache.ts';

const FEW_ENTRIES = 4;

const FEW_COLUMNS = 2;

/** The most that a narrow table holds. */
const [COLUMNS, CHARACTERS] = [5, 2];

const isShort = ({ cells }: ReceivedRow): boolean =>
  cells.length <= COLUMNS &&
  cells.every((cell) => !cell?.moreValues?.length && (cell?.value?.text.length ?? 0) <= CHARACTERS);

export const logs: PanelKind = {
  id: 'logs',
  title: 'Logs',
  isAvailable: HAS_PANEL.logs,
  isNarrow: (viewModel, { world }) =>
    [...logsIn(world, viewModel).values()].every(({ last }) => last <= FEW_ENTRIES),
  View: LogsView,
};

export const electable: PanelKind = {
  id: 'electable',
  title: 'Who could win?',
  isAvailable: HAS_PANEL.electable,
  View: lazyPart(async () => (await import('./electable/View.tsx')).ElectableView),
};

export const panels: readonly PanelKind[] = [
  {
    id: 'certificates',
    title: 'Certificates',
    isAvailable: HAS_PANEL.certificates,
    View: lazyPart(async () => (await import('./certificates/View.tsx')).CertificatesView),
  },
  {
    id: 'operations',
    title: 'Reads and writes',
    isAvailable: HAS_PANEL.operations,
    isLow: true,
    View: lazyPart(async () => (await import('./operations/View.tsx')).OperationsView),
  },
  logs,
  {
    id: 'machine',
    title: 'State machines',
    isAvailable: HAS_PANEL.machine,
    isNarrow: (viewModel, { world }) =>
      world.nodes.every(
        (node) => viewModel.machine(node).length + (viewModel.sessions?.(node).length ?? 0) <= FEW_COLUMNS,
      ),
    View: lazyPart(async () => (await import('./machine/View.tsx')).MachineView),
  },
  electable,
  {
    id: 'ledger',
    title: 'Ballots',
    isAvailable: HAS_PANEL.ledger,
    View: lazyPart(async () => (await import('./ledger/View.tsx')).LedgerView),
  },
  {
    id: 'quorum-progress',
    title: 'Quorum progress',
    isAvailable: HAS_PANEL['quorum-progress'],
    View: QuorumProgressView,
  },
  {
    id: 'signal',
    title: 'Signal',
    isAvailable: HAS_PANEL.signal,
    View: lazyPart(async () => (await import('./signal/View.tsx')).SignalView),
  },
  {
    id: 'received',
    title: 'Values received',
    isAvailable: (viewModel, world) => receivedOf(viewModel, world) !== undefined,
    isWide: true,
    isNarrow: (viewModel, { world }) =>
      viewModel.scenery !== 'camp' && receivedOf(viewModel, world)?.rows.every(isShort) === true,
    View: lazyPart(async () => (await import('./received/View.tsx')).ReceivedView),
  },
  {
    id: 'members',
    title: 'Members',
    isAvailable: HAS_PANEL.members,
    View: lazyPart(async () => (await import('./members/View.tsx')).MembersView),
  },
  {
    id: 'messages',
    title: 'Messages',
    isAvailable: () => true,
    isExtra: true,
    isLow: true,
    isNarrow: () => true,
    View: lazyPart(async () => (await import('./messages/View.tsx')).MessagesView),
  },
  {
    id: 'properties',
    title: 'Properties',
    isAvailable: () => true,
    isFallback: true,
    isLow: true,
    View: lazyPart(async () => (await import('./properties/PropertiesPanel.tsx')).PropertiesPanel),
  },
];
