/** A server must trust what it is sent, so harm that follows from a wrong request is blamed on its sender. */
import type { Breach } from '../../../../engine/lemma.ts';
import { type ObservedLog, termIn } from '../../../../protocols/raft/lemmas/observation.ts';
import type { RecordedEntry } from '../log-tree.ts';
import { isSameEntry } from '../mapping/compaction.ts';
import { callOfEvent, type RecordedCall, serverName } from '../run.ts';
import type { CheckId } from './checks.ts';
import type { ElectionJudge } from './elections.ts';
import type { Examiner } from './examiner.ts';
import type { ServerLife } from './lives.ts';

/** The rules that a follower cannot keep if AppendEntries misstates the leader's log. */
const TRUSTING: ReadonlySet<CheckId> = new Set<CheckId>([
  'only-conflicts-are-deleted',
  'follower-copies-leader',
  'acknowledgment-is-true',
  'commit-is-known',
]);

const FARTHEST = 1000;

/** The index nearest to `index` at which the log holds the entry. */
export function indexNear(log: ObservedLog, entry: RecordedEntry, index: number): number | undefined {
  for (let distance = 1; distance <= FARTHEST; distance++)
    for (const near of [index - distance, index + distance])
      if (isSameEntry(log.at(near) as RecordedEntry | undefined, entry)) return near;
  return undefined;
}

/** How AppendEntries differs from its leader's log, as far as its first `most` entries show. */
export function misstatement(examiner: Examiner, call: RecordedCall, most: number): Breach | undefined {
  const { term, logIndex = -1, logTerm } = call;
  const [from, to] = [serverName(call.from), serverName(call.to)];
  const { leader } = examiner.term(term!);
  if (leader?.id !== from || logIndex < 0 || examiner.findings.off.has('request-shows-log')) return undefined;
  if (logIndex > 0 && termIn(leader.log, logIndex) !== logTerm)
    return {
      says: `${from} tells ${to} that its entry ${logIndex} has term ${logTerm}, but its log has no such entry.`,
      index: logIndex,
    };
  const entries = examiner.run.entriesOf(call, most);
  const wrong = entries.findIndex(
    (entry, i) => !isSameEntry(entry, leader.log.at(logIndex + 1 + i) as RecordedEntry | undefined),
  );
  if (wrong < 0) return undefined;
  const index = logIndex + 1 + wrong;
  const own =
    examiner.findings.notes.has('request-shows-log') && most === 1
      ? undefined
      : indexNear(leader.log, entries[wrong]!, index);
  return {
    says:
      own === undefined
        ? `${from} sends ${to} an entry for index ${index} that its log does not hold there.`
        : `${from} sends ${to} its entry ${own} as entry ${index}, with prevLogIndex ${logIndex}.`,
    index,
  };
}

function overstatedCommit(
  { committed }: Examiner,
  { from, to, leaderCommit = 0 }: RecordedCall,
): Breach | undefined {
  return leaderCommit > committed
    ? {
        says: `${serverName(from)} tells ${serverName(to)} that entry ${leaderCommit} is committed, but it is not.`,
        index: leaderCommit,
      }
    : undefined;
}

/** Moves the test's violation to the request that its handler was obeying, if that request was wrong. */
export function blameSender(
  examiner: Examiner,
  elections: ElectionJudge,
  lives: readonly ServerLife[],
): void {
  const { findings, run } = examiner;
  const harm = findings.violation;
  if (!harm) return;
  const event = run.events[harm.at]!;
  const life = lives[event.node]!;
  const named = callOfEvent(event);
  for (const call of named ? [named] : life.open) {
    if (call.to !== event.node) continue;
    const isVote = call.rpc === 'RequestVote' && harm.rule === 'vote-is-for-current-log';
    const wrong = isVote
      ? elections.overstatement(call, life.state!)
      : call.rpc === 'AppendEntries' && TRUSTING.has(harm.rule)
        ? (misstatement(examiner, call, Infinity) ??
          (harm.rule === 'commit-is-known' ? overstatedCommit(examiner, call) : undefined))
        : undefined;
    if (!wrong) continue;
    findings.violation = findings.findingOf(
      'violation',
      isVote ? 'candidate-reports-log' : 'request-shows-log',
      call.sent,
      {
        ...wrong,
        says: `${wrong.says} As a result, ${harm.says}`,
      },
    );
    findings.notes.delete(findings.violation.rule);
    return;
  }
}
