/** How a new leader repairs a follower's log. In a tricky problem, the follower has conflicting entries. */
import { listInWords } from '../../../../engine/words.ts';
import type { NodeId } from '../../../../engine/world.ts';
import { range } from '../lists.ts';
import { firstDifference, setMistake } from '../mistakes.ts';
import type { Generator } from '../problem.ts';
import { append, electAny, logTable, raftHistory, type RaftRun, SERVERS, termsOf } from './raft-history.ts';

/** Plays the repair, and returns each `prevLogIndex` and the terms of the entries that were accepted. */
function repair(
  run: RaftRun,
  leader: NodeId,
  follower: NodeId,
): { probes: readonly number[]; sent: readonly number[] } {
  const probes: number[] = [];
  run.do(`heartbeat ${leader}`).drop([follower]).step('Finding the last matching entry', 'logs');
  for (;;) {
    const { prevLogIndex, prevLogTerm, entries } = run.inFlight('AppendEntries')[0]!.body;
    const held = termsOf(run, follower)[prevLogIndex - 1];
    const probe = `${leader} ${probes.length > 0 ? 'decrements `nextIndex` and ' : ''}sends \`prevLogIndex\` ${prevLogIndex} with \`prevLogTerm\` ${prevLogTerm}.`;
    probes.push(prevLogIndex);
    run.deliver('AppendEntries', [follower]);
    if (run.inFlight('AppendEntriesReply')[0]!.body.success) {
      run.explain(`${probe} ${follower} has that entry, so it accepts the entries that follow.`);
      return { probes, sent: entries.map(({ term }) => term) };
    }
    run.explain(
      `${probe} ${follower} rejects the request, because ${held === undefined ? 'it has no entry at that index' : `its entry at that index is from term ${held}`}.`,
    );
    run.deliver('AppendEntriesReply', [leader]);
  }
}

export const raftRepair: Generator = (protocol, random, isTricky) => {
  const run = raftHistory(protocol, random, random.between(3, 4));
  const leader = electAny(run, random);
  const inherited = termsOf(run, leader);
  const follower = random.shuffle(SERVERS).find((id) => {
    const log = termsOf(run, id);
    return (
      log[inherited.length - 1] !== inherited.at(-1) &&
      (!isTricky || log.some((term, i) => term !== inherited[i]))
    );
  });
  if (follower === undefined || inherited.length > 8) return undefined;
  append(run, leader);
  const table = logTable(run, [leader, follower]);
  const before = termsOf(run, follower);
  const { currentTerm, nextIndex } = run.state(leader);

  const rule =
    'A follower accepts an AppendEntries only if its entry at `prevLogIndex` has term `prevLogTerm`. The leader sets `prevLogIndex` to `nextIndex` − 1.';
  run.step('The consistency check', 'logs').explain(rule);
  const { probes, sent } = repair(run, leader, follower);
  const match = probes.at(-1)!;
  const indexes = range(1, before.length);
  const deleted = indexes
    .filter((index) => termsOf(run, follower)[index - 1] !== before[index - 1])
    .map(String);
  const outcome =
    deleted.length === 0
      ? `${follower}’s log was a prefix of the leader’s, so it deletes nothing.`
      : `The logs first conflict at index ${deleted[0]}, so ${follower} deletes its ${deleted.length > 1 ? 'entries at indexes' : 'entry at index'} ${listInWords(deleted)}.`;
  run.explain(outcome);
  return {
    statement: `${leader} has become leader of term ${currentTerm} and appended one entry. Its \`nextIndex\` for ${follower} is ${nextIndex[follower]}. Each AppendEntries carries all entries from \`nextIndex\` on, and the leader decrements \`nextIndex\` by one after each rejection.`,
    table,
    parts: [
      {
        prompt: `List the \`prevLogIndex\` of each AppendEntries to ${follower}, up to and including the first that succeeds.`,
        shape: 'sequence',
        answer: probes.map(String),
        mistake(given) {
          const at = firstDifference(given, probes.map(String));
          if (at === 0)
            return Number(given[0]) === nextIndex[follower]
              ? 'You started at `nextIndex`, but `prevLogIndex` names the entry before it.'
              : `The first \`prevLogIndex\` follows from \`nextIndex\`, which is ${nextIndex[follower]}. The leader does not know ${follower}’s log.`;
          const last = probes[at - 1]!;
          if (at === probes.length) return `You went on too long: the check at index ${last} succeeds.`;
          if (at < given.length)
            return `After the rejection at index ${last}, the leader goes back by exactly one.`;
          return `You stopped too early. The check at index ${last} fails, because ${follower} has ${last > before.length ? 'no entry there' : 'an entry from another term there'}.`;
        },
        hint: rule,
        explanation: `The first \`prevLogIndex\` is \`nextIndex\` − 1 = ${probes[0]}. The last index at which both logs have the same term is ${match}.`,
      },
      {
        prompt: 'List the terms of the entries in the successful AppendEntries, in log order.',
        shape: 'sequence',
        answer: sent.map(String),
        mistake(given) {
          const log = termsOf(run, leader);
          if (given.join() === log.slice(match - 1).join())
            return `You included entry ${match}, which ${follower} already has.`;
          if (given.join() === sent.slice(0, -1).join())
            return `You left out the entry that ${leader} appended in its own term.`;
          if (given.length === sent.length)
            return `Entry ${match + 1 + firstDifference(given, sent.map(String))} has another term in ${leader}’s log.`;
          return `You listed too ${given.length < sent.length ? 'few' : 'many'} entries. The message carries everything after the last index at which the logs match.`;
        },
        hint: 'The entry at `prevLogIndex` is not sent, and entries keep their original terms.',
        explanation: `It carries the leader’s entries from index ${match + 1} on, with their original terms.`,
      },
      {
        prompt: `At which indexes does ${follower} delete an entry?`,
        shape: 'set',
        items: indexes.map(String),
        answer: deleted,
        mistake: setMistake(
          deleted,
          (index) => `Entry ${index} is from the same term in both logs, so ${follower} keeps it.`,
          (index) =>
            `You kept entry ${index}, but ${index === deleted[0] ? `${leader} has an entry from another term there` : 'it follows an entry that conflicts'}.`,
        ),
        hint: 'A follower deletes the first entry that conflicts with a new one, and all that follow it.',
        explanation: outcome,
      },
    ],
    solution: run.solution,
  };
};
