/** The history variable: decisions, yes votes and whether a failure occurred. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { History } from '../../engine/property.ts';
import type { NodeId } from '../../engine/world.ts';
import { type Change, changedNode } from '../kit/judging.ts';
import type { Member } from './nodes.ts';
import { decisionOf, type Outcome } from './state.ts';

export interface Decided {
  readonly by: NodeId;
  readonly outcome: Outcome;
}

export interface CommitHistory {
  /** In order. A node that appears twice has reversed its decision. */
  readonly decided: readonly Decided[];
  /** The participants that ever voted yes, even if they lost the record. */
  readonly yes: readonly NodeId[];
  /** Why the transaction may be aborted; null as long as there is no reason. */
  readonly abortReason: 'no' | 'failure' | null;
}

/** The decision made in this step, if any. */
export function justDecided(event: RunEvent): Decided | undefined {
  const change = changedNode(event) as Change<Member> | undefined;
  if (!change) return undefined;
  const [was, is] = [decisionOf(change.was.state), decisionOf(change.is.state)];
  return is === null || is === was ? undefined : { by: change.is.id, outcome: is };
}

/** The timers whose expiry counts as a failure. The others only start or retransmit. */
const FAILURE_TIMERS = ['votes', 'patience'];

const isNo = (change: Change<Member> | undefined): boolean =>
  change?.is.kind === 'participant' && change.is.state.vote === 'no';

function abortReasonIn(event: RunEvent): CommitHistory['abortReason'] {
  const { action } = event;
  switch (action.kind) {
    case 'crash':
    case 'cut':
    case 'drop':
    case 'lose':
    case 'given':
      return 'failure';
    case 'fire':
      return FAILURE_TIMERS.includes(action.timer) ? 'failure' : null;
    default:
      return isNo(changedNode(event) as Change<Member> | undefined) ? 'no' : null;
  }
}

export const history: History<CommitHistory> = {
  start: () => ({ decided: [], yes: [], abortReason: null }),
  next: (was, event) => {
    const decided = justDecided(event);
    const change = changedNode(event) as Change<Member> | undefined;
    const isYes =
      change?.is.kind === 'participant' && change.is.state.vote === 'yes' && !was.yes.includes(change.is.id);
    const abortReason = was.abortReason ?? abortReasonIn(event);
    return decided || isYes || abortReason !== was.abortReason
      ? {
          decided: decided ? [...was.decided, decided] : was.decided,
          yes: isYes ? [...was.yes, change.is.id] : was.yes,
          abortReason,
        }
      : was;
  },
};
