/** The invariants that hold wherever one leader per epoch appends to a log. */
import { type LogRow, type LogWords, serverId, serversInWords } from './log-grid.ts';
import { type Impossible, impossible } from './model.ts';

function disorder(
  { log, epoch: own }: LogRow,
  row: number,
  { epoch, index }: LogWords,
): Impossible | undefined {
  const name = `Monotonic ${epoch}s`;
  const at = log.findIndex((entry, i) => i > 0 && entry.epoch < log[i - 1]!.epoch);
  if (at > 0)
    return impossible(
      name,
      [row],
      `${serverId(row)} has an entry from ${epoch} ${log[at]!.epoch} at ${index} ${at + 1}, after one from ${epoch} ${log[at - 1]!.epoch}. The server that created it already held the entry before it, so it cannot have been in an earlier ${epoch}.`,
    );
  const last = log.at(-1)?.epoch ?? 0;
  if (own === undefined || own >= last) return undefined;
  return impossible(
    name,
    [row],
    `${serverId(row)} holds an entry from ${epoch} ${last}, but its own ${epoch} is ${own}. A server enters the sender’s ${epoch} before it stores an entry.`,
  );
}

function mismatch(
  rows: readonly LogRow[],
  a: number,
  b: number,
  { epoch, index, leader }: LogWords,
): Impossible | undefined {
  const [one, other] = [rows[a]!.log, rows[b]!.log];
  const shared = one.findLastIndex((entry, i) => entry.epoch === other[i]?.epoch);
  const differs = one.slice(0, shared + 1).findIndex((entry, i) => {
    const { epoch: its, command = entry.command } = other[i]!;
    return entry.epoch !== its || (entry.command ?? command) !== command;
  });
  if (differs >= 0)
    return impossible(
      'Log Matching',
      [a, b],
      `${serversInWords([a, b])} both have an entry from ${epoch} ${one[shared]!.epoch} at ${index} ${shared + 1}, so their logs must be identical up to there. They differ at ${index} ${differs + 1}.`,
    );
  for (const number of new Set(one.map((entry) => entry.epoch))) {
    const [here, there] = [one, other].map((log) => log.findIndex((entry) => entry.epoch === number) + 1);
    if (there !== 0 && here !== there)
      return impossible(
        `One ${leader} per ${epoch}`,
        [a, b],
        `The entries from ${epoch} ${number} start at ${index} ${here} on ${serverId(a)}, but at ${index} ${there} on ${serverId(b)}. A ${epoch} has one ${leader}, which only appends to its log, so they must start at the same ${index}.`,
      );
  }
  return undefined;
}

export function logViolation(rows: readonly LogRow[], words: LogWords): Impossible | undefined {
  return [
    ...rows.map((row, i) => disorder(row, i, words)),
    ...rows.flatMap((_, b) => rows.slice(0, b).map((_earlier, a) => mismatch(rows, a, b, words))),
  ].find(Boolean);
}
