/** Asks a protocol's questions about one moment of a run. */
import type { Run } from '../../../simulator/drivers/run.ts';
import { type Action, hasRole } from '../../../engine/action.ts';
import { askAbout, NO_REPAIRS, type Repairs } from '../../../protocols/kit/states/ask.ts';
import type { StateQuestion, StateModel } from '../../../protocols/kit/states/model.ts';

/** Returns a reason instead if the run has left the fault model, because the invariants that answers cite may no longer hold. */
export function questionsAt(
  model: StateModel,
  { protocol, branch }: Run,
  index: number,
  repairs: Repairs = NO_REPAIRS,
): readonly StateQuestion[] | string {
  const past = branch.moments.slice(0, index + 1);
  const includes = (kind: Action['kind']): boolean => past.some(({ action }) => action?.kind === kind);
  if (includes('switch') || past.some(({ action }) => action && hasRole(action, 'lie')))
    return 'Questions cover runs in which every rule is on and no node is Byzantine. Use the model checker for this run.';
  const { world, history } = past[index]!;
  return askAbout(model, { protocol, world, history: includes('given') ? undefined : history }, repairs);
}
