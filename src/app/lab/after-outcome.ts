/** What the lab does once it has played to the outcome of an action. */
import type { Action } from '../../engine/action.ts';
import { claimOf } from '../../playback/explanation/claims/claim.ts';
import { halted } from '../../playback/explanation/claims/stalls.ts';
import type { ExplainedOutcome } from '../../playback/explanation/outcomes/outcome.ts';
import { decidesOnce } from '../../playback/lab/workload.ts';
import { lacksQuorum } from '../../simulator/liveness/reach.ts';
import { latest } from '../../simulator/drivers/run.ts';

export type AfterOutcome = 'stop' | 'linger' | 'go on';

/** Requests and timers are part of the normal course of things. */
export const isRoutine = ({ kind }: Action): boolean => kind === 'command' || kind === 'fire';

/** A client that is cut off while the others carry on is no stall. */
function isStall({ kind, claims, outcome: { forecast } }: ExplainedOutcome): boolean {
  const { protocol } = forecast.run;
  return (
    kind === 'stuck' &&
    (decidesOnce(protocol) ||
      claimOf(halted, claims) !== undefined ||
      lacksQuorum(protocol, latest(forecast.run).world))
  );
}

export function afterOutcome(explained: ExplainedOutcome, action: Action): AfterOutcome {
  const { kind, subject, outcome } = explained;
  if (kind === 'violated' && !outcome.isSupposed) return 'stop';
  if (isRoutine(action)) return 'go on';
  if (isStall(explained)) return 'stop';
  const { messages, nodes, entries, deletions, quorums } = subject;
  return [messages, nodes, entries, deletions, quorums].some(({ length }) => length > 0) ? 'linger' : 'go on';
}
