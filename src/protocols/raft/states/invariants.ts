/** Invariants that rule out a set of Raft logs and terms, in a cluster whose membership never changes. */
import { listInWords } from '../../../engine/words.ts';
import { type LogRow, type LogWords, serverId, serversInWords } from '../../kit/states/log-grid.ts';
import { logViolation } from '../../kit/states/log-invariants.ts';
import { outranks } from '../../kit/states/log-search.ts';
import { beforeEpoch, isPrefix, logInWords, logTreeOf, type Prefix } from '../../kit/states/log-tree.ts';
import { type Impossible, impossible, majorityOf, rowsWhere } from '../../kit/states/model.ts';
import type { ServerRow } from './servers.ts';

export const WORDS: LogWords = { epoch: 'term', leader: 'leader', index: 'index' };

/** Counts the servers that cannot have voted for the leader of `term`, whose log was `base`. */
function unelectable(
  rows: readonly LogRow[],
  logs: readonly Prefix[],
  term: number,
  base: Prefix,
): Impossible | undefined {
  const needed = majorityOf(rows.length);
  const absent = rowsWhere(rows, ({ epoch }) => epoch !== undefined && epoch < term);
  if (rows.length - absent.length < needed)
    return impossible(
      'Election by majority',
      absent,
      `Term ${term} had a leader, so ${needed} servers voted in that term and have a currentTerm of at least ${term}. But ${serversInWords(absent)} never reached it.`,
    );
  const isAhead = (log: Prefix): boolean =>
    outranks({ log, rank: log.epoch }, { log: base, rank: base.epoch });
  // A server that is still in this term cannot have received such a log after voting.
  const refusing = rowsWhere(
    logs,
    (log, row) => rows[row]!.epoch === term && log.epoch < term && isAhead(log),
  );
  const excluded = [...absent, ...refusing];
  // An older entry that still exists was in some log when that server entered this term, and conflicting entries were in different logs.
  const older = [...new Set(logs.map((log) => beforeEpoch(log, term)))];
  const branches = older.filter(
    (log) =>
      isAhead(log) &&
      !older.some((other) => other !== log && isPrefix(log, other)) &&
      !excluded.some((row) => logs[row] === log),
  );
  const left = rows.length - excluded.length - branches.length;
  if (left >= needed) return undefined;
  const holders = [
    ...refusing.map((row) => `${serverId(row)} held ${logInWords(logs[row]!)}`),
    ...branches.map(
      (log, i) => `${i + refusing.length === 0 ? 'one server' : 'another'} held ${logInWords(log)}`,
    ),
  ];
  return impossible(
    'Election restriction',
    rowsWhere(logs, (log, row) => excluded.includes(row) || branches.some((branch) => isPrefix(branch, log))),
    `The leader of term ${term} was elected with ${base.length === 0 ? 'an empty log' : `the log ${logInWords(base)}`}. But ${listInWords(holders)}, and a server with a more up-to-date log denies its vote.${absent.length > 0 ? ` ${serversInWords(absent)} never reached term ${term}.` : ''} That leaves at most ${left} of the ${needed} votes needed.`,
  );
}

type Check = (rows: readonly ServerRow[], logs: readonly Prefix[], row: number) => Impossible | undefined;

const invalidLeader: Check = (rows, logs, row) => {
  const { role, epoch: term } = rows[row]!;
  if (role !== 'leader' || term === undefined) return undefined;
  if (term === 0)
    return impossible(
      'Election by majority',
      [row],
      `${serverId(row)} cannot lead term 0, because the first election is for term 1.`,
    );
  const rival = rows.findIndex((other, i) => i !== row && other.role === 'leader' && other.epoch === term);
  if (rival >= 0)
    return impossible(
      'Election Safety',
      [row, rival],
      `${serversInWords([row, rival])} both lead term ${term}. Each needs a majority, and a server votes only once in a term.`,
    );
  const ahead = rowsWhere(logs, (log) =>
    log.path.some((prefix) => prefix.epoch === term && !isPrefix(prefix, logs[row]!)),
  );
  if (ahead.length > 0)
    return impossible(
      'Leader Append-Only',
      [row, ...ahead],
      `${serverId(row)} leads term ${term}, so it created every entry of that term, and it deletes none. But it lacks one that is on ${serversInWords(ahead)}.`,
    );
  return unelectable(rows, logs, term, beforeEpoch(logs[row]!, term));
};

const invalidVote: Check = (rows, _logs, row) => {
  const { votedFor, epoch: term } = rows[row]!;
  const candidate = rows.findIndex((_, i) => serverId(i) === votedFor);
  const name = 'A candidate votes for itself';
  if (votedFor !== undefined && candidate !== row && /leader|candidate/.test(rows[row]!.role ?? ''))
    return impossible(
      name,
      [row],
      `${serverId(row)} started an election in its current term, so it voted for itself, not for ${votedFor}.`,
    );
  if (candidate < 0 || term === undefined) return undefined;
  const { epoch: its = Infinity, votedFor: own = votedFor } = rows[candidate]!;
  if (term > 0 && (its > term || (its === term && own === votedFor))) return undefined;
  const obstacle =
    term === 0
      ? 'the first election is for term 1'
      : its < term
        ? `its currentTerm is only ${its}`
        : `it voted for ${own}`;
  return impossible(
    name,
    [row, candidate],
    `${serverId(row)} voted for ${votedFor} in term ${term}, so ${votedFor} was a candidate in that term. But ${obstacle}.`,
  );
};

const invalidCommit: Check = (rows, logs, row) => {
  const { commitIndex = 0, epoch: term = Infinity } = rows[row]!;
  const claim = `${serverId(row)} has commitIndex ${commitIndex}`;
  const committed = logs[row]!.path[commitIndex];
  if (!committed)
    return impossible(
      'Commitment within the log',
      [row],
      `${claim}, but its log ends at index ${logs[row]!.length}.`,
    );
  const lacking = rowsWhere(logs, (log) => !isPrefix(committed, log));
  if (rows.length - lacking.length < majorityOf(rows.length))
    return impossible(
      'Commitment by majority',
      [row, ...lacking],
      `${claim}, so a majority holds that entry and never deletes it. But it is missing on ${serversInWords(lacking)}.`,
    );
  const later = lacking.filter((other) => logs[other]!.epoch > term);
  if (later.length > 0)
    return impossible(
      'Leader Completeness',
      [row, ...later],
      `${claim} in term ${term}, so every later leader holds that entry. But it is missing before an entry of a later term on ${serversInWords(later)}.`,
    );
  // Any server can keep timing out, so one whose log a majority accepts could become the next leader.
  const votersFor = (candidate: Prefix): readonly number[] =>
    rowsWhere(logs, (log) => !outranks({ log, rank: log.epoch }, { log: candidate, rank: candidate.epoch }));
  const winner = lacking.find((other) => votersFor(logs[other]!).length >= majorityOf(rows.length));
  return winner === undefined
    ? undefined
    : impossible(
        'Leader Completeness',
        [row, winner],
        `${claim}, so every later leader holds that entry. But ${serverId(winner)} lacks it, and could be elected with the votes of ${serversInWords(votersFor(logs[winner]!))}.`,
      );
};

export function violation(rows: readonly ServerRow[]): Impossible | undefined {
  const malformed = logViolation(rows, WORDS);
  if (malformed) return malformed;
  const { logs, epochs } = logTreeOf(rows);
  return [
    ...[...epochs].map(([term, { base }]) => unelectable(rows, logs, term, base)),
    ...[invalidLeader, invalidVote, invalidCommit].flatMap((check) =>
      rows.map((_, row) => check(rows, logs, row)),
    ),
  ].find(Boolean);
}
