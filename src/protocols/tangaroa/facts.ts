/** What Tangaroa's states, messages and events mean. */
import type { Declarations } from '../../engine/declarations.ts';
import { indexedLog } from '../../engine/declared-facts.ts';
import type { Message } from '../../engine/world.ts';
import { refusesClient } from '../kit/client-facts.ts';
import { committedLog } from '../kit/committed.ts';
import { commitment, firstOf, leadership } from '../kit/key-events.ts';
import type { ServerState } from './state.ts';

export const serverFacts: Declarations<ServerState> = {
  role: ({ role }) => role,
  epoch: ({ term }) => term,
  log: ({ log }) => indexedLog(log, ({ command, term }) => ({ value: command, epoch: term })),
  committed: ({ executed }) => executed,
};

export const isRefusal = (message: Message): boolean =>
  message.body.type === 'Mismatch' || refusesClient(message);

export const keyEvent = firstOf(leadership, commitment(committedLog));
