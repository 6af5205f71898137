/** A leader's commitIndex. In a tricky problem, an entry from an earlier term is on a majority. */
import type { NodeId } from '../../../../engine/world.ts';
import { range, without } from '../lists.ts';
import type { Generator, Part } from '../problem.ts';
import {
  append,
  electAny,
  logTable,
  raftHistory,
  type RaftRun,
  replicate,
  SERVERS,
  termsOf,
} from './raft-history.ts';

const RULE =
  'A leader advances `commitIndex` to an index only if it knows that a majority stores that entry, and the entry is from its current term.';

/** The highest index that the leader and two followers are known to store. */
const majorityIndex = (run: RaftRun, leader: NodeId): number =>
  without(SERVERS, leader)
    .map((id) => run.state(leader).matchIndex[id]!)
    .sort((a, b) => b - a)[1]!;

function reasonFor(run: RaftRun, leader: NodeId): string {
  const { commitIndex, currentTerm } = run.state(leader);
  const index = majorityIndex(run, leader);
  const term = termsOf(run, leader)[index - 1];
  return `The highest index that ${leader} knows to be stored on a majority, counting itself, is ${index}. That entry is from ${
    term === currentTerm
      ? `the current term, so \`commitIndex\` is ${commitIndex}, which also covers all earlier entries`
      : `term ${term}, not the current term, so \`commitIndex\` stays at ${commitIndex}`
  }.`;
}

/** Judges an answer against the leader's present state. `before` is its commitIndex at an earlier point of the problem. */
function mistakeIn(run: RaftRun, leader: NodeId, before: number): Part['mistake'] {
  const { commitIndex, matchIndex } = run.state(leader);
  const terms = termsOf(run, leader);
  const copies = (index: number): number =>
    1 + without(SERVERS, leader).filter((id) => matchIndex[id]! >= index).length;
  return ([given]) => {
    const index = Number(given);
    if (index > terms.length) return `${leader}’s log has no entry ${index}.`;
    if (index < before)
      return `\`commitIndex\` had already reached ${before}, and a running server never lowers it.`;
    if (index < commitIndex)
      return copies(commitIndex) === 3
        ? `You stopped too early. Did you count ${leader} itself? With two followers, it is a majority.`
        : 'You stopped too early: a later entry from the current term is on a majority too, and commits all entries before it.';
    return copies(index) < 3
      ? `Entry ${index} is not known to be on a majority: by \`matchIndex\`, only ${copies(index)} of the 5 servers ${copies(index) > 1 ? 'store' : 'stores'} it, counting ${leader}.`
      : `You counted the replicas of an old entry. Entry ${index} is on a majority, but it is from term ${terms[index - 1]}.`;
  };
}

export const raftCommit: Generator = (protocol, random, isTricky) => {
  const run = raftHistory(protocol, random, random.between(2, 3));
  const leader = electAny(run, random);
  const followers = without(SERVERS, leader);
  const elected = run.state(leader);
  replicate(run, leader, random.subset(followers, 2, 4));
  for (const _ of range(1, random.between(2, 3))) {
    append(run, leader);
    replicate(run, leader, random.subset(followers, 0, isTricky ? 1 : 2));
  }
  const { commitIndex, matchIndex, log } = run.state(leader);
  if (
    log.length > 8 ||
    (isTricky ? majorityIndex(run, leader) <= commitIndex : commitIndex === elected.commitIndex)
  )
    return undefined;
  const logs = logTable(run, SERVERS);
  const first = reasonFor(run, leader);
  const firstMistake = mistakeIn(run, leader, elected.commitIndex);
  run.step('The commit rule', 'logs').explain(RULE).explain(first);

  const follower = random.pick(followers.filter((id) => matchIndex[id]! < log.length));
  run.do(`heartbeat ${leader}`).drop([follower]).step(`${follower} catches up`, 'logs');
  run.do(`replicate ${leader} -> ${follower}`);
  const second = reasonFor(run, leader);
  run.explain(`${follower} acknowledges the log through index ${log.length}.`).explain(second);
  return {
    statement: `${leader} is the leader of term ${elected.currentTerm}. When it was elected, its \`commitIndex\` was ${elected.commitIndex}. Since then it has appended entries and processed replies from some followers.`,
    table: {
      caption: 'The leader’s matchIndex for each follower, and the term of the entry at each log index',
      columns: logs.columns.toSpliced(1, 0, 'matchIndex'),
      rows: logs.rows.map((row) =>
        row.toSpliced(1, 0, row[0] === leader ? 'leader' : String(matchIndex[row[0]!])),
      ),
      termsFrom: 2,
    },
    parts: [
      {
        prompt: `What is ${leader}’s \`commitIndex\` now?`,
        shape: 'one',
        answer: [String(commitIndex)],
        mistake: firstMistake,
        hint: RULE,
        explanation: first,
      },
      {
        prompt: `Next, ${follower} acknowledges the leader’s whole log. What is ${leader}’s \`commitIndex\` then?`,
        shape: 'one',
        answer: [String(run.state(leader).commitIndex)],
        mistake: mistakeIn(run, leader, commitIndex),
        hint: `Update ${follower}’s \`matchIndex\` and apply the commit rule again. The leader counts toward the majority.`,
        explanation: second,
      },
    ],
    solution: run.solution,
  };
};
