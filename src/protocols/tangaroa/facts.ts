/** What Tangaroa's states, messages and events mean. */
import type { Declarations } from '../../engine/declarations.ts';
import { indexedLog } from '../../engine/declared-facts.ts';
import { type QuorumRule, sizeContext } from '../../engine/quorum.ts';
import type { Message } from '../../engine/world.ts';
import { byzantineQuorum } from '../kit/byzantine-quorum.ts';
import { refusesClient } from '../kit/client-facts.ts';
import { committedLog } from '../kit/committed.ts';
import { commitment, firstOf, leadership } from '../kit/key-events.ts';
import { commitQuorum, quorum as voteQuorum } from './checks.ts';
import type { ServerState } from './state.ts';

export const quorum: QuorumRule = (world, { kind, state }) => {
  if (kind !== 'server') return undefined;
  const c = sizeContext(world);
  return byzantineQuorum(c, (state as ServerState).role === 'leader' ? commitQuorum(c) : voteQuorum(c));
};

export const serverFacts: Declarations<ServerState> = {
  role: ({ role }) => role,
  epoch: ({ term }) => term,
  log: ({ log }) => indexedLog(log, ({ command, term }) => ({ value: command, epoch: term })),
  committed: ({ executed }) => executed,
};

export const isRefusal = (message: Message): boolean =>
  message.body.type === 'Mismatch' || refusesClient(message);

export const keyEvent = firstOf(leadership, commitment(committedLog));
