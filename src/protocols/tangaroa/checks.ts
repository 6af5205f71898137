/** The checks that a Tangaroa server makes before it follows a leader or votes for a candidate. */
import type { SizeContext } from '../../engine/quorum.ts';
import type { Context } from '../../engine/rule.ts';
import type { Certificate } from '../../engine/statements.ts';
import { toleratedFaults } from '../kit/lies.ts';
import type { Candidacy, ServerState, TangaroaBody, Vote } from './state.ts';

interface Cluster {
  readonly size: number;
}

/** n − f: any two quorums share a correct server. */
export const quorum = ({ size }: Pick<Cluster, 'size'>): number => size - toleratedFaults(size);

export const commitQuorum = (c: SizeContext): number =>
  c.isEnabled('TSW-QUORUM') ? quorum(c) : toleratedFaults(c.size) + 1;

export const hasQuorum = (c: Cluster, { by }: Certificate<Vote>): boolean => new Set(by).size >= quorum(c);

export type LeaderDefect = 'term' | 'complaint' | 'other leader' | 'no quorum';
export type CandidateDefect = 'term' | 'voted' | 'complaint' | 'log';

/** Why a server does not accept the sender of an AppendEntries as its leader, or undefined if it does. */
export function leaderDefect(
  c: Context<ServerState, TangaroaBody, Extract<TangaroaBody, { type: 'AppendEntries' }>>,
): LeaderDefect | undefined {
  const {
    self,
    from,
    message: { term, election },
  } = c;
  if (term < self.term) return 'term';
  if (term === self.term && self.ignored === from) return 'complaint';
  if (term === self.term && self.leader !== null && self.leader !== from) return 'other leader';
  const isElected =
    election?.says.term === term && election.says.candidate === from && hasQuorum(c, election);
  return isElected || !c.isEnabled('TSW-PROOF') ? undefined : 'no quorum';
}

/** Why a server will not vote for a candidate, or undefined if it will. It has to take the candidate's word about its log. */
export function candidateDefect(
  { term: own, lazyVote, ignored, log }: ServerState,
  { term, candidate, lastTerm, lastIndex }: Candidacy,
): CandidateDefect | undefined {
  if (term <= own) return 'term';
  if (lazyVote && term <= lazyVote.term) return 'voted';
  if (candidate === ignored) return 'complaint';
  const mine = log.at(log.length)?.term ?? 0;
  return lastTerm > mine || (lastTerm === mine && lastIndex >= log.length) ? undefined : 'log';
}
