/** The Tangaroa server: Raft's rules with defenses against Byzantine servers. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { electionRules } from './election.ts';
import { replicationRules } from './replication.ts';
import { requestRules } from './requests.ts';
import { newServer, type ServerState, type TangaroaBody } from './state.ts';
import { electionText } from './text/election.ts';
import { replicationText } from './text/replication.ts';
import { requestText } from './text/requests.ts';

export const server: Kind<ServerState, TangaroaBody> = {
  letter: 'S',
  initial: () => newServer,
  // Everything is durable: a server that forgot what it signed could equivocate.
  durable: () => Object.keys(newServer) as (keyof ServerState)[],
  timers: ({ electionMin, heartbeat }) => ({
    election: { min: Number(electionMin), max: 2 * Number(electionMin) },
    heartbeat: Number(heartbeat),
  }),
  rules: {
    ...withText(requestRules, requestText),
    ...withText(replicationRules, replicationText),
    ...withText(electionRules, electionText),
  },
};
