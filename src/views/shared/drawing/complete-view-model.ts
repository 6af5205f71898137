/** Loads the lazy part of a protocol's view model, which only some panels need. */
import { use } from 'react';
import type { ViewModel } from '../../../engine/view-model.ts';
import { preload } from './loaded.ts';

const asked = new WeakMap<ViewModel, Promise<ViewModel>>();

/** Resolves to the full view model. A failed load can be retried. */
export function completeViewModel(viewModel: ViewModel): Promise<ViewModel> {
  const known = asked.get(viewModel);
  if (known) return known;
  const fetched: Promise<ViewModel> = (
    viewModel.lazy ? preload(viewModel.lazy.load) : Promise.resolve({})
  ).then((rest) => {
    const value = { ...viewModel, ...rest };
    // React's `use` reads these fields, and then does not suspend.
    return Object.assign(fetched, { status: 'fulfilled', value }).value;
  });
  asked.set(viewModel, fetched);
  fetched.catch(() => asked.delete(viewModel));
  return fetched;
}

/** Suspends until the full view model has loaded. */
export const useCompleteViewModel = (viewModel: ViewModel): ViewModel =>
  viewModel.lazy ? use(completeViewModel(viewModel)) : viewModel;
