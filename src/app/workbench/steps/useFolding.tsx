/** Leaves the routine steps out of a long list, until the reader asks for them. */
import { type ReactNode, useState } from 'react';
import { Switch } from '../../../views/ui/Switch.tsx';

/** Returns the steps to list, which always include the current one, and a switch if any can be left out. */
export function useFolding<S extends { readonly at: number }>(
  steps: readonly S[],
  current: number | undefined,
  isRoutine: (step: S) => boolean,
): readonly [listed: readonly S[], control: ReactNode] {
  const [showsAll, setShowsAll] = useState(false);
  const control = steps.some(isRoutine) && <Switch label="All events" on={showsAll} onSwitch={setShowsAll} />;
  return [steps.filter((step) => showsAll || step.at === current || !isRoutine(step)), control];
}
