/** What the roles of a Multi-Paxos server share: rule builders, sources, quorums and stepping down. */
import { type Effect, set, stop } from '../../engine/effect.ts';
import type { Context } from '../../engine/rule.ts';
import { bareRulesFor } from '../kit/rule-text.ts';
import { majority, type PaxosBody, type ServerState } from './state.ts';

export const { onBoot, onCommand, onMessage, onTimer, whenever } = bareRulesFor<ServerState, PaxosBody>();

export const PMS = 'Lamport, Paxos Made Simple 2001';
export const PSB = 'Kirsch & Amir 2008, Paxos for System Builders';

export type Self = Context<ServerState, PaxosBody>;
export type Plan = readonly Effect<ServerState, PaxosBody>[];

/** A majority. With PSW-MAJ off, half suffices and quorums may be disjoint. */
export const quorum = (c: Pick<Self, 'size' | 'isEnabled'>): number =>
  c.isEnabled('PSW-MAJ') ? majority(c.size) : Math.ceil(c.size / 2);

/** The fields that are reset on becoming a follower. */
const followerReset = { role: 'follower', ballot: 0, promises: [], leading: null } as const;

/** Reverts a leader or candidate to follower. */
export function stepDown(self: ServerState): Plan {
  if (self.role === 'follower') return [];
  const quiet: Plan = [set<ServerState>(followerReset), stop('resend')];
  return self.role === 'leader' ? [...quiet, stop('heartbeat')] : quiet;
}

/** The first slot that a server does not know to be chosen. */
export const firstUnchosen = (self: Pick<ServerState, 'chosen'>): number => self.chosen + 1;

/** Whether phase 1 is in progress. */
export const isPreparing = ({ role, leading }: ServerState): boolean =>
  role === 'candidate' || (leading !== null && leading.asking > 0);
