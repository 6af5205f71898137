/** What the states, messages and events of two-phase commit mean. */
import type { Declarations } from '../../engine/declarations.ts';
import type { KeyEventFinder } from '../../engine/facts.ts';
import { sizeContext } from '../../engine/quorum.ts';
import type { Message, World } from '../../engine/world.ts';
import { type Change, changedNode } from '../kit/judging.ts';
import { votesNeeded } from './coordinator.ts';
import { justDecided } from './history.ts';
import { isBlocked, type Member, type Participant } from './nodes.ts';
import { type CoordinatorState, decisionOf, type ParticipantState } from './state.ts';

export const coordinatorFacts: Declarations<CoordinatorState> = {
  decision: decisionOf,
  quorums(state, _, { setup, off }) {
    if (!state.began || state.isFinished) return [];
    const voters = setup.cluster.byKind.get('participant')!;
    const all = { needed: voters.length, voters };
    if (decisionOf(state) === null)
      return [{ voters, needed: votesNeeded(sizeContext({ setup, off })), awaits: 'Yes', had: state.yes }];
    return setup.options.acks === true ? [{ ...all, awaits: 'Ack', had: state.acked }] : [];
  },
};

export const participantFacts: Declarations<ParticipantState> = {
  vote: ({ vote }) => vote,
  decision: decisionOf,
};

export const isRefusal = ({ body }: Message): boolean => body.type === 'No';

/** It counts as blocked only after an unsuccessful query, or if it never queries. */
export const isKnownBlocked = (node: Participant, world: World): boolean =>
  (node.state.isAskingPeers || world.setup.options.timeouts !== true) && isBlocked(world, node);

export const keyEvent: KeyEventFinder = (event) => {
  const decided = justDecided(event);
  if (decided)
    return {
      kind: decided.outcome === 'commit' ? 'decided' : 'aborted',
      subject: decided.by,
      value: decided.outcome,
    };
  const { was, is } = (changedNode(event) as Change<Member> | undefined) ?? {};
  if (is?.kind !== 'participant' || was?.kind !== 'participant') return undefined;
  return isKnownBlocked(is, event.after) && !isKnownBlocked(was, event.before)
    ? { kind: 'blocked', subject: is.id }
    : undefined;
};
