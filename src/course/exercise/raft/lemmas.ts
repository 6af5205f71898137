/** The lemmas of Raft's proof that each stage has taught. Those about the contents of messages cannot be checked here. */
import { type LemmaSet, lemmaSet, type NodeStep } from '../../../engine/lemma.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { coreLemmas } from '../../../protocols/raft/lemmas/core.ts';
import type { RaftObservation } from '../../../protocols/raft/lemmas/observation.ts';
import { nextPast, NO_PAST, type RaftPast } from '../../../protocols/raft/lemmas/past.ts';
import { RaftObserver } from './observe.ts';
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
};

export function raftLemmas(protocol: Protocol, stage: number): LemmaSet {
  const observer = new RaftObserver(protocol, stage);
  return lemmaSet<RaftObservation, RaftPast>({
    observe: (step, past) => observer.observe(step as NodeStep<RaftState>, past),
    start: () => NO_PAST,
    next: nextPast,
    all: Object.fromEntries(
      Object.entries(coreLemmas).filter(([id]) => (TAUGHT_IN[id] ?? Infinity) <= stage),
    ),
  });
}
