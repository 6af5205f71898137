/** The server of Byzantine Paxos, with a virtual leader or a real one. */
import type { Kind, Rule } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { openingRules, votingRules } from './ballot.ts';
import { realLeaderRules } from './real-leader.ts';
import { type LeaderlessBody, newServer, type ServerState } from './state.ts';
import { openingText, votingText } from './text/ballot.ts';
import { realLeaderText } from './text/real-leader.ts';
import { virtualLeaderText } from './text/virtual-leader.ts';
import { virtualLeaderRules } from './virtual-leader.ts';

type Rules = Readonly<Record<string, Rule<ServerState, LeaderlessBody>>>;

/** Builds the server from the rules of a real or virtual leader. */
export const serverWith = (leader: Rules): Kind<ServerState, LeaderlessBody> => ({
  letter: 'S',
  initial: () => newServer,
  durable: () => Object.keys(newServer) as (keyof ServerState)[],
  timers: ({ round }) => ({ round: Number(round) }),
  rules: { ...withText(openingRules, openingText), ...leader, ...withText(votingRules, votingText) },
});

export const server = serverWith(withText(virtualLeaderRules, virtualLeaderText));

export const serverWithLeader = serverWith(withText(realLeaderRules, realLeaderText));
