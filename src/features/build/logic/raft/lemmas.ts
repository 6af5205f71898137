/** The lemmas of Raft's proof that each stage has taught. Those about the contents of messages cannot be checked here. */
import { type Lemma, type LemmaSet, lemmaSet, type NodeStep } from '../../../../engine/lemma.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import { coreLemmas } from '../../../../protocols/raft/lemmas/core.ts';
import { commonPrefix } from '../../../../protocols/raft/lemmas/observation.ts';
import { nextPast, NO_PAST, type RaftPast, termRecord } from '../../../../protocols/raft/lemmas/past.ts';
import { RaftObserver, type StudentStep } from './observe.ts';
import { type RaftState, STAGE } from './state.ts';

const TAUGHT_IN: Readonly<Record<string, number>> = {
  'term-grows': 1,
  'vote-is-kept': 1,
  'leader-has-quorum': 1,
  'leader-appends': STAGE.replication,
  'only-conflicts-are-deleted': STAGE.replication,
  'follower-copies-leader': STAGE.replication,
  'vote-is-for-current-log': STAGE.commitment,
  'match-was-acknowledged': STAGE.commitment,
  'commit-has-quorum': STAGE.commitment,
  'commit-is-known': STAGE.commitment,
  'vote-is-saved': STAGE.crashes,
  'entries-are-saved': STAGE.crashes,
  'saved-state-is-kept': STAGE.crashes,
};

/** The core lemmas look at the disk when a promise is made. A later write, or `onStart`, can still undo it. */
const savedStateIsKept: Lemma<StudentStep, RaftPast> = {
  name: 'What is saved stays saved',
  says: 'After every step, a restart brings back the term, the vote and the entries that were saved, and commits nothing new.',
  cite: 'Raft Fig. 2, State',
  violation({ node, after, written }, past) {
    if (!written) return undefined;
    const [was, is] = written;
    const { currentTerm: term, votedFor, log } = after;
    const restart = `If ${node} restarted now, it would`;
    if (is.currentTerm < Math.min(was.currentTerm, term))
      return `${restart} go back to term ${is.currentTerm}, although it had saved term ${was.currentTerm}.`;
    const hadVote = votedFor && was.votedFor === votedFor && was.currentTerm === term;
    // Noting the winner in its place elects nobody else.
    const safe = [undefined, votedFor, termRecord(past, term).leader?.id];
    if (hadVote && is.currentTerm === term && !safe.includes(is.votedFor))
      return `${restart} lose the vote for ${votedFor} that it had saved, and could vote again in term ${term}.`;
    const kept = commonPrefix(is.log, log);
    if (kept < commonPrefix(was.log, log))
      return `${restart} not get back entry ${kept + 1} as it had saved it, although a leader may have counted that copy.`;
    return is.commitIndex > past.committed.index
      ? `${restart} have commitIndex ${is.commitIndex}, although nobody has committed that entry.`
      : undefined;
  },
};

export function raftLemmas(protocol: Protocol, stage: number): LemmaSet {
  const observer = new RaftObserver(protocol, stage);
  return lemmaSet<StudentStep, RaftPast>({
    observe: (step, past) => observer.observe(step as NodeStep<RaftState>, past),
    start: () => NO_PAST,
    next: nextPast,
    all: Object.fromEntries(
      Object.entries({ ...coreLemmas, 'saved-state-is-kept': savedStateIsKept }).filter(
        ([id]) => (TAUGHT_IN[id] ?? Infinity) <= stage,
      ),
    ),
  });
}
