/** Which servers can be elected. In a tricky problem, a server that cannot has a longer log than one that can. */
import { listInWords, plural } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { without } from '../lists.ts';
import { setMistake } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import { canWin, logTable, raftHistory, type RaftRun, SERVERS, termsOf } from './raft-history.ts';

const RULE =
  'A server votes only for a candidate whose log is at least as up to date as its own. Compare the terms of the last entries first, and the lengths only if those terms are equal.';

const votersOf = (run: RaftRun, candidate: NodeId): readonly NodeId[] =>
  SERVERS.filter((id) => run.state(id).votedFor === candidate);

function reasonsFor(run: RaftRun, candidate: NodeId): string {
  const log = termsOf(run, candidate);
  const refusing = without(SERVERS, ...votersOf(run, candidate));
  const lastTermOf = (id: string): number | undefined => termsOf(run, id).at(-1);
  const refusals = [...new Set(refusing.map(lastTermOf))].map((last) => {
    const ids = refusing.filter((id) => lastTermOf(id) === last);
    const [refuse, end, are] =
      ids.length === 1
        ? ['refuses, because its log', 'ends', 'is']
        : ['refuse, because their logs', 'end', 'are'];
    return `${listInWords(ids)} ${refuse} ${end} in ${last === log.at(-1) ? `the same term and ${are} longer` : `term ${last}`}.`;
  });
  return `${candidate}’s log ends at index ${log.length} in term ${log.at(-1)}. ${refusals.join(' ') || 'No log is more up to date, so every server votes for it.'}`;
}

/** Why `voter` does the opposite of what the student expected. */
function voteMistake(run: RaftRun, candidate: NodeId, voter: NodeId, grants: boolean): string {
  if (voter === candidate) return `You left out ${candidate}, but a candidate votes for itself.`;
  const [own, its] = [termsOf(run, voter), termsOf(run, candidate)];
  const opening = `You ${grants ? 'left out' : 'counted'} ${voter}`;
  if (own.at(-1) === its.at(-1))
    return own.length === its.length
      ? `${opening}, but an equal log is enough for a vote.`
      : `${opening}, but both logs end in term ${own.at(-1)}, and ${voter}’s is ${grants ? 'shorter' : 'longer'}.`;
  const misleads = grants ? own.length > its.length : own.length <= its.length;
  return `${opening}${misleads ? ', as if length came first. But' : ', but'} its log ends in term ${own.at(-1)}, and ${candidate}’s in term ${its.at(-1)}.`;
}

export const raftElection: Generator = (protocol, random, isTricky) => {
  const term = random.between(3, 4);
  const run = raftHistory(protocol, random, term);
  const winners = SERVERS.filter((id) => canWin(run, id));
  const length = (id: NodeId): number => run.state(id).log.length;
  const hasLongerLoser = without(SERVERS, ...winners).some((loser) =>
    winners.some((id) => length(id) < length(loser)),
  );
  if (new Set(SERVERS.map((id) => termsOf(run, id).join())).size < 3 || (isTricky && !hasLongerLoser))
    return undefined;

  const candidate = random.pick(SERVERS);
  run.step('The election restriction', 'logs').explain(RULE);
  run.explain(
    'An election does not change any log, so this run lets each server try in turn, in a new term.',
  );
  const elections = [candidate, ...without(SERVERS, candidate)].map((id) => {
    run.drop().step(`${id} as candidate`, 'logs').do(`elect ${id}`);
    const [voters, reasons] = [votersOf(run, id), reasonsFor(run, id)];
    run
      .explain(reasons)
      .explain(
        `With ${plural(voters.length, 'vote')} out of 5, ${id} ${winners.includes(id) ? 'becomes leader' : 'has no majority'}.`,
      );
    return { id, voters, reasons };
  });
  const electionOf = (id: NodeId): (typeof elections)[number] => elections.find((one) => one.id === id)!;
  const counts = elections.map(({ id, voters }) => `${id} gets ${voters.length}`).sort();
  return {
    statement: `Five Raft servers are followers in term ${term}. One of them times out and requests votes for term ${term + 1}. There is no other candidate, and no message is lost.`,
    table: logTable(run, SERVERS),
    parts: [
      {
        prompt: `If ${candidate} is the candidate, which servers vote for it? Include its own vote.`,
        shape: 'set',
        items: SERVERS,
        answer: elections[0]!.voters,
        mistake: setMistake(
          elections[0]!.voters,
          (id) => voteMistake(run, candidate, id, false),
          (id) => voteMistake(run, candidate, id, true),
        ),
        hint: RULE,
        explanation: elections[0]!.reasons,
      },
      {
        prompt: 'Which servers would win as the only candidate?',
        shape: 'set',
        items: SERVERS,
        answer: winners,
        mistake: setMistake(
          winners,
          (id) => `${id} cannot win. ${electionOf(id).reasons}`,
          (id) =>
            electionOf(id).voters.length < SERVERS.length
              ? `You left out ${id}. Some servers refuse it, but ${listInWords(electionOf(id).voters)} are a majority.`
              : `You left out ${id}, although no log is more up to date than its own.`,
        ),
        hint: 'A candidate needs three votes, including its own. It need not have the most up-to-date log of all.',
        explanation: `A majority is 3 votes. ${listInWords(counts)}.`,
      },
    ],
    solution: run.solution,
  };
};
