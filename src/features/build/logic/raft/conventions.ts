/**
 * A program need not have `votedFor` and `matchIndex`, and may mean something else by them. The lemmas read each only if
 * it behaves as in Figure 2 during a short trial run.
 */
import type { Protocol } from '../../../../engine/protocol.ts';
import { TestCluster, TestFailed, Unreachable } from '../testing/cluster.ts';
import { elect, loseContact, replicate, startElection, stateOf, submit } from './moves.ts';
import { entriesOf, matchIndexOf, STAGE } from './state.ts';

export interface RaftConventions {
  readonly hasVotedFor: boolean;
  readonly hasMatchIndex: boolean;
}

/** It holds the id of the candidate, and returns to its first value in a new term. */
function recordsVotes(c: TestCluster, restarts: boolean): boolean {
  const none = stateOf(c, 'S1').votedFor;
  startElection(c, 'S1');
  const requests = c.messages('S1', 'S2');
  c.duplicate(requests);
  const copies = c.messages('S1', 'S2').slice(requests.length);
  c.deliver(requests);
  // A server that abstains for the rest of the term after a restart need not save its vote.
  if (restarts) c.restart('S2');
  c.deliver(copies);
  if (stateOf(c, 'S1').votedFor !== 'S1' || stateOf(c, 'S2').votedFor !== 'S1') return false;
  const { currentTerm } = stateOf(c, 'S1');
  c.deliver(c.messages('S2', 'S1'));
  elect(c, 'S2', ['S2', 'S3']);
  c.exchange(['S1', 'S3'], () => c.deliver(c.messages('S1', 'S3')));
  replicate(c, 'S1', ['S1', 'S3']);
  return !none && stateOf(c, 'S1').currentTerm > currentTerm && !stateOf(c, 'S1').votedFor;
}

/** A server that clears it once the term has a leader is free to vote again. Some refuse for another reason. */
function decidesVotes(c: TestCluster): boolean {
  startElection(c, 'S3');
  elect(c, 'S1', ['S1', 'S2']);
  replicate(c, 'S1', ['S1', 'S2']);
  const cleared = ['S2', 'S1'].find((id) => !stateOf(c, id).votedFor);
  if (cleared === undefined) return true;
  const requests = c.messages('S3', cleared);
  c.duplicate(requests);
  c.deliver(requests);
  if (!stateOf(c, cleared).votedFor) loseContact(c, cleared);
  c.deliver(c.messages('S3', cleared));
  return stateOf(c, cleared).votedFor === 'S3';
}

/** It holds the index of each follower's last entry. */
function recordsMatches(c: TestCluster): boolean {
  elect(c, 'S1');
  submit(c, 'S1');
  replicate(c, 'S1', ['S1', 'S2']);
  const { S2, S3 = 0 } = matchIndexOf(stateOf(c, 'S1'));
  return S2 === entriesOf(stateOf(c, 'S2')).length && S3 <= 0;
}

export function conventionsOf(protocol: Protocol, stage: number): RaftConventions {
  function shows(trial: (c: TestCluster) => boolean): boolean {
    try {
      return trial(new TestCluster(protocol, 3, 1));
    } catch (error) {
      if (error instanceof TestFailed || error instanceof Unreachable) return false;
      throw error;
    }
  }
  return {
    hasVotedFor: shows((c) => recordsVotes(c, stage >= STAGE.crashes)) && shows(decidesVotes),
    hasMatchIndex: stage >= STAGE.commitment && shows(recordsMatches),
  };
}
