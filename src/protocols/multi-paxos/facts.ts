/** What the states, messages and events of Multi-Paxos mean. */
import type { Declarations, RunSettings } from '../../engine/declarations.ts';
import { type QuorumNeed, sizeContext } from '../../engine/quorum.ts';
import type { Message, World } from '../../engine/world.ts';
import { refusesClient } from '../kit/client-facts.ts';
import type { CommittedRequests } from '../kit/decided.ts';
import { isLost } from '../kit/durability.ts';
import { commitment, firstOf, fromNotes, leadership } from '../kit/key-events.ts';
import { chosenIn, type PaxosHistory, serversOf } from './history.ts';
import { quorum as quorumSize } from './shared-steps.ts';
import { isSameValue, type ServerState, knows } from './state.ts';

export function quorumIn(settings: RunSettings): QuorumNeed {
  const c = sizeContext(settings);
  return { voters: c.idsOf('server'), needed: quorumSize(c) };
}

export const serverFacts: Declarations<ServerState> = {
  role: ({ role }) => role,
  epoch: ({ role, np, ballot }) => (role === 'follower' ? np : ballot),
  log: (state) => ({
    first: 1,
    last: state.log.length,
    entry(slot) {
      const cell = state.log.at(slot);
      return cell && { value: cell.entry.command, epoch: cell.ballot, isKnown: knows(state, slot) };
    },
  }),
  committed: ({ chosen }) => chosen,
  quorums({ role, promises, leading, tallies, ballot }, _, settings) {
    if (role === 'follower') return [];
    const quorum = quorumIn(settings);
    if (role === 'candidate' || leading!.asking > 0)
      return [{ ...quorum, awaits: 'Promise', had: promises.map(({ from }) => from) }];
    return tallies
      .filter((tally) => tally.ballot === ballot)
      .map(({ slot, by }) => ({ ...quorum, awaits: 'Accepted', had: by, position: slot }));
  },
};

export const isRefusal = (message: Message): boolean =>
  message.body.type === 'Nack' || refusesClient(message);

export function chosenLog(world: World, past: unknown): CommittedRequests {
  const history = past as PaxosHistory;
  const correct = serversOf(world).filter(({ id }) => world.byzantine[id] === undefined);
  // The chosen prefix may end beyond what any server knows.
  let through = Math.max(0, ...correct.map(({ state }) => state.chosen));
  while (chosenIn(history, through + 1, world).length > 0) through++;
  return {
    through,
    at(slot) {
      const [first, ...others] = chosenIn(history, slot, world);
      if (!first) return undefined;
      const lost = isLost(history, slot) || others.some(({ entry }) => !isSameValue(entry, first.entry));
      return { ...first.entry, epoch: first.ballot, lost };
    },
  };
}

const preemption = fromNotes(({ because }, by, { message }) =>
  because === 'promised' && message ? { kind: 'preempted', subject: message.from, by } : undefined,
);

export const keyEvent = firstOf(leadership, commitment(chosenLog), preemption);
