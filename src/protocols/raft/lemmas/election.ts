/** The steps on which Election Safety and the election restriction rest. */
import type { CitedStep } from '../../../engine/lemma.ts';
import type { NodeId } from '../../../engine/world.ts';
import { allMembers } from '../configuration.ts';
import { ofShortSets, hasMajorities } from './majority.ts';
import { isBehind, isElected, newVote, type RaftObservation, termIn } from './observation.ts';
import { type RaftLemmas, type RaftPast, termRecord } from './past.ts';
import { electionIn, endInWords, only, PROOF, votesFor } from './wording.ts';

/** Whether the server may count a vote in its current term. */
function hasVoteOf({ node, after, seesReplies }: RaftObservation, past: RaftPast, voter: NodeId): boolean {
  if (voter === node) return (after.votedFor ?? node) === node;
  const { votes, votesHeard } = termRecord(past, after.currentTerm);
  return (seesReplies ? votesHeard : votes)[voter]?.candidate === node;
}

function voteIn(past: RaftPast, term: number, voter: NodeId): readonly CitedStep[] {
  const vote = termRecord(past, term).votes[voter];
  return vote ? [{ at: vote.at, says: `${votesFor(voter, vote.candidate, term)}.` }] : [];
}

export const electionLemmas: RaftLemmas = {
  'term-grows': {
    name: 'Terms only grow',
    says: 'A server never returns to an earlier term.',
    cite: `${PROOF}, Lemma 1`,
    violation: ({ node, before, after }) =>
      after.currentTerm < before.currentTerm
        ? `${node} goes back from term ${before.currentTerm} to term ${after.currentTerm}.`
        : undefined,
  },

  'vote-is-kept': {
    name: 'A vote lasts for its term',
    says: 'A server that has voted keeps that vote until its term changes.',
    cite: `${PROOF}, Lemma 2`,
    violation({ node, before, after }, _is, was) {
      const { currentTerm: term, votedFor } = after;
      if (term !== before.currentTerm || !before.votedFor || votedFor === before.votedFor) return undefined;
      // Noting the winner in its place elects nobody else.
      if (votedFor === undefined || votedFor === termRecord(was, term).leader?.id) return undefined;
      const first = before.votedFor === node ? 'itself' : before.votedFor;
      return {
        says:
          votedFor === null
            ? `${node} forgets that it voted for ${first} in term ${term}, so it could vote again.`
            : `${votesFor(node, votedFor, term)}, although it has already voted for ${first}.`,
        evidence: voteIn(was, term, node),
      };
    },
  },

  'vote-is-recorded': {
    name: 'A vote is recorded',
    says: 'A server grants or requests a vote only in its current term, and records for whom it voted.',
    cite: `${PROOF}, Lemma 2`,
    violation({ node, after, received, sent }) {
      const claim = sent.find(({ kind }) => kind === 'vote' || kind === 'candidacy');
      if (!claim) return undefined;
      const candidate = claim.kind === 'vote' ? claim.peer : node;
      const term = claim.kind === 'vote' && received?.kind === 'candidacy' ? received.term : claim.term;
      if (term !== after.currentTerm)
        return `${votesFor(node, candidate, term)}, but its own term is ${after.currentTerm}.`;
      return after.votedFor === undefined || after.votedFor === candidate
        ? undefined
        : `${votesFor(node, candidate, term)}, but does not record that vote, so it could vote again.`;
    },
  },

  'candidate-reports-log': {
    name: 'A candidate reports its log',
    says: 'A vote request claims no more than the candidate’s last entry.',
    cite: `${PROOF}, Lemma 8`,
    violation({ node, after: { log }, sent }) {
      const claim = sent.find(({ kind }) => kind === 'candidacy');
      return claim?.kind === 'candidacy' &&
        (claim.lastLogTerm - termIn(log, log.length)! || claim.lastLogIndex - log.length) > 0
        ? `${node} asks for votes with index ${claim.lastLogIndex} and term ${claim.lastLogTerm} as its last entry, but its log ${endInWords(log)}.`
        : undefined;
    },
  },

  'vote-is-for-current-log': {
    name: 'The election restriction',
    says: 'A server votes only for a candidate whose log is at least as up to date as its own.',
    cite: `Raft §5.4.1; ${PROOF}, Lemma 8`,
    violation(step, is) {
      const { node, after } = step;
      const candidate = newVote(step);
      if (candidate === undefined) return undefined;
      const { term, candidates, leader } = termRecord(is, after.currentTerm);
      const stood = candidates[candidate];
      if (!stood || leader?.id === candidate || !isBehind(stood.log, after.log)) return undefined;
      return {
        says: `${votesFor(node, candidate, term)}, although ${candidate}’s log ${endInWords(stood.log)} and its own ${endInWords(after.log)}.`,
        evidence: [{ at: stood.at, says: `${candidate} becomes a candidate in term ${term}.` }],
        index: after.log.length,
      };
    },
  },

  'votes-were-granted': {
    name: 'Only real votes count',
    says: 'A candidate counts each vote of its current term once, and no others.',
    cite: `${PROOF}, Lemma 2`,
    violation(step, is) {
      const { node, before, after, received } = step;
      const { votesGranted: counted, currentTerm: term } = after;
      if (after.role !== 'candidate' || !counted) return undefined;
      if (counted === before.votesGranted && term === before.currentTerm) return undefined;
      const twice = counted.find((voter, i) => counted.indexOf(voter) < i);
      const voter = twice ?? counted.find((one) => !hasVoteOf(step, is, one));
      if (voter === undefined) return undefined;
      return {
        says: `${node} counts ${twice ? `${voter}’s vote twice` : `a vote that ${voter} has not given it`} in term ${term}.`,
        evidence: voteIn(is, received?.term ?? before.currentTerm, voter),
      };
    },
  },

  'leader-has-quorum': {
    name: 'A leader has a majority',
    says: 'A server becomes leader only with a majority of the votes of its term.',
    cite: `${PROOF}, Lemma 2`,
    violation(step, is, was) {
      const { node, before, after, seesReplies } = step;
      if (!isElected(step) || (!seesReplies && after.votedFor === undefined)) return undefined;
      const term = after.currentTerm;
      const voters = allMembers(before.members).filter((voter) => hasVoteOf(step, is, voter));
      if (hasMajorities(before.members, (id) => voters.includes(id))) return undefined;
      return {
        says: `${node} leads term ${term} without a majority${ofShortSets(before.members, node, (id) => voters.includes(id))}: in that term, it has a vote from ${only(voters)}.`,
        evidence: [
          ...allMembers(before.members).flatMap((voter) => voteIn(is, term, voter)),
          ...electionIn(termRecord(was, term)),
        ],
      };
    },
  },
};
