/** The `do` parameter of a lab link: the user actions after the scenario's script, or after a branch within it. */
import type { Branch } from '../timeline/timeline.ts';
import { type UserAction, userActionsOf, writeUserActions } from '../timeline/user-actions.ts';

/** A line that leaves the script at moment 12 starts with `from.12~`. */
export function writeScenarioActions(
  branch: Branch,
  scriptEnd: number,
  more: readonly UserAction[] = [],
): string {
  const from = Math.min(scriptEnd, branch.firstFork ?? Infinity, branch.moments.length - 1);
  const actions = writeUserActions(branch.moments[0]!.world.setup.cluster, [
    ...userActionsOf(branch, from),
    ...more,
  ]);
  return from < scriptEnd ? `from.${from}~${actions}` : actions;
}

export function splitScenarioActions(text: string): { readonly from: number; readonly actions: string } {
  const [prefix = '', from = Infinity] = /^from\.(\d+)~/.exec(text) ?? [];
  return { from: Number(from), actions: text.slice(prefix.length) };
}
