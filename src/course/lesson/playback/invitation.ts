/** Finds the move that a `your move` line hands to the reader. */
import type { Action } from '../../../engine/action.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { SCRIPT_FORMS } from '../language/actions.ts';

/** The animation of a stop waits at moment `from`, and the reader's move takes it to `to`. */
export interface Invitation {
  readonly from: number;
  readonly to: number;
  /** The same in the second run. */
  readonly beside?: { readonly from: number; readonly to: number };
  /** They are of one kind, and any of them stands for all, as in `drop all`. */
  readonly moves: readonly Action[];
  /** The author's words; empty for the default. */
  readonly sentence: string;
}

/** `moments` are those of one line of actions. The move is how it begins, such as the timeout of an election. */
export function openingMove(moments: readonly Moment[]): Pick<Invitation, 'to' | 'moves'> | undefined {
  // A partition first heals the one that it replaces.
  const own = moments.slice(
    Number(moments[0]?.action?.kind === 'heal' && moments[1]?.action?.kind === 'cut'),
  );
  const kind = own[0]?.action?.kind;
  if (!kind || !SCRIPT_FORMS[kind].canInvite) return undefined;
  const end = own.findIndex(({ action, by }, i) => (i > 0 && by !== 'user') || action!.kind !== kind);
  const made = end < 0 ? own : own.slice(0, end);
  return made[0] && { to: made.at(-1)!.index, moves: made.map(({ action }) => action!) };
}
