/** Adds up a room's votes. The totals say nothing about any phone, so they may outlive the room. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { csvText } from '../../../../course/lesson/files/csv.ts';
import type { PhoneVote, PollResult, PollTally } from '../logic/messages.ts';
import { hasVotes, votesTable } from '../logic/votes-table.ts';
import { join } from '../../../../node/files/paths.ts';

/** `asked` is in ms since 1970. */
export type StoredPoll = Omit<PollResult, 'voters' | 'counts'> & { readonly asked: number };

/** The values in one of a room's tables. */
export type ReadTable = <T>(table: string) => Promise<readonly T[]>;

export const votesOf = (poll: string, round: number): string => `votes:${poll}:${round}`;

export async function tallyOf(read: ReadTable, id: string, options: number): Promise<PollTally> {
  const rounds = await Promise.all([0, 1].map((round) => read<PhoneVote['choices']>(votesOf(id, round))));
  return {
    id,
    voters: rounds.map(({ length }) => length),
    counts: rounds.map((votes) =>
      Array.from({ length: options }, (_, i) => votes.filter((choices) => choices.includes(i)).length),
    ),
  };
}

const askedPolls = async (read: ReadTable): Promise<readonly StoredPoll[]> =>
  (await read<StoredPoll>('polls')).toSorted((a, b) => a.asked - b.asked);

/** In the order of asking. */
export async function resultsOf(read: ReadTable): Promise<readonly PollResult[]> {
  const polls: PollResult[] = [];
  for (const { asked: _, ...poll } of await askedPolls(read))
    polls.push({ ...poll, ...(await tallyOf(read, poll.id, poll.options.length)) });
  return polls;
}

export const totalsFolder = (journal: string): string => `${journal.replace(/\.jsonl$/, '')}-votes`;

/** Writes them to `DAY-CODE.csv`, unless nobody has voted. */
export async function saveTotals(folder: string, code: string, read: ReadTable): Promise<void> {
  const polls = await resultsOf(read);
  if (!polls.some(hasVotes)) return;
  const began = new Date((await askedPolls(read))[0]!.asked);
  const day = new Date(began.getTime() - began.getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, `${day}-${code}.csv`), csvText(votesTable(polls)), { mode: 0o600, flush: true });
}
