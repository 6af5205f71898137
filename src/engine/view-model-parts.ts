/** Which optional parts a view model has. */
import type { ViewModel } from './view-model.ts';
import type { World } from './world.ts';

/** Whether the view model has a method, possibly in its lazy part. */
export const hasQuery = (viewModel: ViewModel, query: keyof ViewModel): boolean =>
  viewModel[query] !== undefined || viewModel.lazy?.queries.includes(query) === true;

/** Whether any node has a log. */
export const drawsLogs = (viewModel: ViewModel, world: World): boolean =>
  world.nodes.some((node) => viewModel.log(node) !== undefined);

/** Whether the ballots make a picture of the whole system. */
export const drawsBoard = (viewModel: ViewModel, world: World): boolean =>
  viewModel.ledger !== undefined && Boolean(viewModel.boardNodes?.(world).length);

/** Whether a protocol has a panel, by the panel’s id. Every protocol has those that are not listed. */
export const HAS_PANEL = {
  certificates: ({ phases }) => phases?.some(({ perSequenceNumber }) => perSequenceNumber) === true,
  operations: (viewModel) => viewModel.operations !== undefined,
  logs: drawsLogs,
  machine: drawsLogs,
  electable: (viewModel) => hasQuery(viewModel, 'electable'),
  ledger: (viewModel) => hasQuery(viewModel, 'ledger'),
  'quorum-progress': (viewModel) => hasQuery(viewModel, 'quorumProgress'),
  signal: (viewModel, world) => viewModel.signal?.(world) !== undefined,
  received: (viewModel, world) => viewModel.received?.(world, undefined) !== undefined,
  members: (viewModel) => hasQuery(viewModel, 'membership'),
} as const satisfies Record<string, (viewModel: ViewModel, world: World) => boolean>;
