/** Answers which log entries are committed and which can still be lost. */
import { type LogRow, type LogWords, serversInWords } from './log-grid.ts';
import { majorityOf, type StateAnswer, type StateQuestion, rowsWhere, type Situation } from './model.ts';
import type { WitnessRecorder } from './witness.ts';
import type { World } from '../../../engine/world.ts';

/** A new leader repairs each of these entries with messages of its own, and a link must hold that run. */
const MAX_UNSHARED = 40;

export function tooLongToAsk(rows: readonly LogRow[]): string | undefined {
  const [longest = []] = rows.map(({ log }) => log).sort((a, b) => b.length - a.length);
  const shared = longest.findIndex(({ epoch }, i) => rows.some(({ log }) => log[i]?.epoch !== epoch));
  return shared >= 0 && longest.length - shared > MAX_UNSHARED
    ? `Questions cover logs that differ in at most their last ${MAX_UNSHARED} entries, and these differ in ${longest.length - shared}. Let the servers that are behind catch up, or go back to an earlier moment.`
    : undefined;
}

interface LeaderChanges {
  readonly words: LogWords;
  rowsOf(world: World): readonly LogRow[];
  /** The servers with whose log the next epoch can start. */
  readonly winners: readonly number[];
  /** Starts an epoch with that server's log, and returns the servers that adopt it. */
  takeOver(recorder: WitnessRecorder, winner: number): readonly number[];
  /** The invariant that protects committed entries, and why it does. */
  readonly protection: Required<Pick<StateAnswer, 'invariant' | 'says'>>;
}

/** Consecutive entries of one epoch that have the same fate. */
interface Span {
  readonly epoch: number;
  readonly first: number;
  last: number;
  readonly holders: readonly number[];
  readonly isCommitted: boolean;
}

function spansOf(
  rows: readonly LogRow[],
  isCommittedAt: (index: number, epoch: number) => boolean,
): readonly Span[] {
  const spans = new Map<string, Span>();
  for (let i = 0; i < Math.max(...rows.map(({ log }) => log.length)); i++)
    for (const epoch of new Set(rows.flatMap(({ log }) => log[i]?.epoch ?? []))) {
      const holders = rowsWhere(rows, ({ log }) => log[i]?.epoch === epoch);
      const isCommitted = isCommittedAt(i + 1, epoch);
      const key = `${epoch} ${holders.join()} ${isCommitted}`;
      if (!spans.has(key)) spans.set(key, { epoch, first: i + 1, last: 0, holders, isCommitted });
      spans.get(key)!.last = i + 1;
    }
  return [...spans.values()];
}

export function entryFates(
  { world, witnessFor }: Situation,
  isCommittedAt: (index: number, epoch: number) => boolean,
  takeovers: LeaderChanges,
): StateQuestion {
  const { words, winners, protection } = takeovers;
  const rows = takeovers.rowsOf(world);
  const answers = spansOf(rows, isCommittedAt).map(
    ({ epoch, first, last, holders, isCommitted }): StateAnswer => {
      const subject = `${first === last ? `Entry ${first}` : `Entries ${first}–${last}`} (${words.epoch} ${epoch})`;
      const stored = `Stored on ${serversInWords(holders)}.`;
      if (isCommitted)
        return { subject, verdict: 'committed', ...protection, says: `${stored} ${protection.says}` };
      for (const winner of winners.filter((row) => !holders.includes(row))) {
        // Once a majority has adopted the new log, no server that still holds the entries can bring them back.
        const witness = witnessFor((recorder) => {
          const adopters = takeovers.takeOver(recorder, winner);
          const after = takeovers.rowsOf(recorder.world);
          return (
            adopters.length >= majorityOf(rows.length) &&
            adopters.every((row) =>
              after[row]!.log.slice(first - 1, last).every((entry) => entry.epoch !== epoch),
            )
          );
        });
        const says = `${stored} A new ${words.epoch} can start with the log of ${serversInWords([winner])} instead.`;
        if (witness) return { subject, verdict: 'can be lost', says, witness };
      }
      return {
        subject,
        verdict: 'no loss found',
        unsafe: `${stored} Not committed.`,
        says: `${stored} Not committed in this run, but no loss was found within one change of leadership. Longer runs were not tried.`,
      };
    },
  );
  return { asks: 'Which entries are committed, and which can be lost?', answers };
}
