/** The steps on which Leader Completeness and State Machine Safety rest. */
import type { Breach, CitedStep } from '../../../engine/lemma.ts';
import type { NodeId } from '../../../engine/world.ts';
import { allMembers } from '../configuration.ts';
import { ofShortSets, hasMajorities } from './majority.ts';
import { agreeThrough, commonPrefix, isElected, leads, type RaftObservation, termIn } from './observation.ts';
import { type RaftLemmas, termRecord, type TermRecord } from './past.ts';
import { electionIn, only, PROOF } from './wording.ts';

/** The copy of the leader's log that the server may rely on. */
const copyAt = (
  { node, seesReplies }: RaftObservation,
  record: TermRecord,
  id: NodeId,
): TermRecord['stored'][NodeId] | undefined =>
  (seesReplies && id !== node ? record.acknowledged : record.stored)[id];

function citedCopy(step: RaftObservation, record: TermRecord, id: NodeId): readonly CitedStep[] {
  const copy = copyAt(step, record, id);
  const who = step.seesReplies ? `${step.node} hears that ${id}` : id;
  return copy && id !== step.node
    ? [{ at: copy.at, says: `${who} holds the log through index ${copy.index}.` }]
    : [];
}

/** Why the copies of this term do not commit the entry at commitIndex; undefined if they do. */
function whyUncommitted(step: RaftObservation, record: TermRecord): Breach | undefined {
  const { node, before, after, seesReplies } = step;
  const { commitIndex: index, log } = after;
  const { term } = record;
  const members = allMembers(before.members);
  const holds = (id: NodeId, through: number): boolean => (copyAt(step, record, id)?.index ?? 0) >= through;
  const isOnQuorum = (through: number): boolean =>
    [before, after].some((state) => hasMajorities(state.members, (id) => holds(id, through)));
  let own = index;
  while (own <= log.length && termIn(log, own) !== term) own++;
  // No leader can lack an entry that every server has (Raft §5.4.2).
  if ((own <= log.length && isOnQuorum(own)) || members.every((id) => holds(id, index))) return undefined;
  const holders = only(members.filter((id) => holds(id, index)));
  const stored = seesReplies ? 'saved and acknowledged' : step.saved ? 'saved to disk' : 'stored';
  const configuration = ofShortSets(before.members, node, (id) => holds(id, index));
  return {
    says: isOnQuorum(index)
      ? `${node} commits entry ${index} of term ${termIn(log, index)} by counting its copies in term ${term}. Until a majority also has an entry of term ${term}, a later leader can replace it.`
      : `${node} commits entry ${index} without a majority${configuration}: in term ${term}, it was ${stored} by ${holders}.`,
    evidence: [
      ...electionIn(record),
      ...members
        .filter((id) => holds(id, index) || !isOnQuorum(index))
        .flatMap((id) => citedCopy(step, record, id)),
    ],
    index,
  };
}

export const commitmentLemmas: RaftLemmas = {
  'match-was-acknowledged': {
    name: 'matchIndex was acknowledged',
    says: 'A leader’s matchIndex covers only what that follower has acknowledged in this term.',
    cite: `${PROOF}, Theorem 1`,
    violation(step, is) {
      const { node, before, after } = step;
      if (after.role !== 'leader' || (after.matchIndex === before.matchIndex && !isElected(step)))
        return undefined;
      const record = termRecord(is, after.currentTerm);
      for (const [peer, index] of Object.entries(after.matchIndex ?? {})) {
        const known = copyAt(step, record, peer)?.index ?? 0;
        if (peer !== node && index > known)
          return {
            says: `${node} takes ${peer}’s log to match through index ${index}, but in term ${record.term} ${peer} has ${step.seesReplies ? 'acknowledged' : step.saved ? 'saved' : 'stored'} ${known === 0 ? 'none of it' : `it only through index ${known}`}.`,
            evidence: [...electionIn(record), ...citedCopy(step, record, peer)],
            index,
          };
      }
      return undefined;
    },
  },

  'commit-has-quorum': {
    name: 'A commit has a majority',
    says: 'A leader commits an entry only when a majority has stored it, or a later one, from the leader’s own term.',
    cite: `Raft §5.4.2; ${PROOF}, Lemmas 8 and 9`,
    violation(step, is, { committed }) {
      const { before, after } = step;
      if (after.commitIndex <= before.commitIndex || !leads(step)) return undefined;
      const isKnown =
        after.commitIndex <= committed.index && agreeThrough(after.log, committed.log, after.commitIndex);
      return isKnown ? undefined : whyUncommitted(step, termRecord(is, after.currentTerm));
    },
  },

  'commit-is-known': {
    name: 'A follower commits what is committed',
    says: 'A follower’s commitIndex covers only entries that it holds and that are committed.',
    cite: `${PROOF}, Theorem 1`,
    violation(step, is, { committed }) {
      const { node, before, after } = step;
      if (after.commitIndex <= before.commitIndex || leads(step)) return undefined;
      const index = Math.min(commonPrefix(after.log, committed.log), committed.index) + 1;
      if (index > after.commitIndex) return undefined;
      const record = termRecord(is, after.currentTerm);
      // A follower may work out for itself that a majority has an entry.
      const isCopy = record.leader && agreeThrough(after.log, record.leader.log, after.commitIndex);
      if (isCopy && !step.seesReplies && !whyUncommitted(step, record)) return undefined;
      const but =
        index > after.log.length
          ? `it has no entry ${index}`
          : index > committed.index
            ? `no leader has committed entry ${index}`
            : `its entry ${index} is not the one that was committed`;
      return {
        says: `${node} sets commitIndex to ${after.commitIndex}, but ${but}.`,
        evidence:
          committed.index > 0
            ? [
                {
                  at: committed.at,
                  says: `${committed.by} commits its log through index ${committed.index}.`,
                },
              ]
            : [],
        index,
      };
    },
  },
};
