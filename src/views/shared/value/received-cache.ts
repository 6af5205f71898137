/** Caches the table of received values, which is large and has several users. */
import type { Received, ViewModel } from '../../../engine/view-model.ts';
import type { World } from '../../../engine/world.ts';

interface Answer {
  readonly viewModel: ViewModel;
  readonly world: World;
  readonly history: unknown;
  readonly received: Received | undefined;
}

/**
 * Two moments for each of two figures, with and without the history. A WeakMap would grow without limit, because the timeline keeps every
 * state.
 */
const CACHE_SIZE = 8;
const answers: Answer[] = [];

/** Undefined if the protocol has no such table. Only with `history` does it include discarded messages. */
export function receivedOf(viewModel: ViewModel, world: World, history?: unknown): Received | undefined {
  const known = answers.find(
    (one) => one.world === world && one.viewModel === viewModel && one.history === history,
  );
  if (known) return known.received;
  const received = viewModel.received?.(world, history);
  if (answers.unshift({ viewModel, world, history, received }) > CACHE_SIZE) answers.pop();
  return received;
}
