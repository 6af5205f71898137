/** Which optional parts a view model has. */
import type { ViewModel } from './view-model.ts';
import type { World } from './world.ts';

/** Whether the view model has a method, possibly in its lazy part. */
export const answers = (viewModel: ViewModel, question: keyof ViewModel): boolean =>
  viewModel[question] !== undefined || viewModel.further?.answers.includes(question) === true;

/** Whether any node has a log. */
export const keepsLogs = (viewModel: ViewModel, world: World): boolean =>
  world.nodes.some((node) => viewModel.log(node) !== undefined);

/** Whether a protocol has a panel, by the panel’s id. Every protocol has those that are not listed. */
export const HAS_PANEL = {
  places: ({ phases }) => phases?.some(({ byPlace }) => byPlace) === true,
  operations: (viewModel) => viewModel.operations !== undefined,
  logs: keepsLogs,
  machine: keepsLogs,
  electable: (viewModel) => answers(viewModel, 'candidacies'),
  ledger: (viewModel) => answers(viewModel, 'ledger'),
  notebook: (viewModel) => answers(viewModel, 'notebooks'),
  scope: (viewModel, world) => viewModel.scope?.(world) !== undefined,
  heard: (viewModel, world) => viewModel.heard?.(world, undefined) !== undefined,
  members: (viewModel) => answers(viewModel, 'membership'),
} as const satisfies Record<string, (viewModel: ViewModel, world: World) => boolean>;
