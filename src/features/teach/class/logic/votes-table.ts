/** A room's totals as a table, with one row per option. */
import type { PollResult } from './messages.ts';

export interface PollTotals extends PollResult {
  /** By round and option. Only the lecturer's browser knows them. */
  readonly hands?: readonly (readonly number[])[] | undefined;
  /** Whether a student may choose several options. */
  readonly many?: boolean | undefined;
}

/** Released columns keep their positions, so new ones come after them. */
const COLUMNS = [
  'Number',
  'Question',
  'Option',
  'Correct',
  'Votes in round 1',
  'Votes in round 2',
  'Voters in round 1',
  'Voters in round 2',
  'Hands in round 1',
  'Hands in round 2',
];

const ROUNDS = [0, 1];

/** A spreadsheet would turn an option such as 2/3 or 3-4 into a date. */
const optionCell = (option: string): string => (/^\d+( ?[/:-] ?\d+)+$/.test(option) ? `'${option}` : option);

/** If a student may raise a hand for several options, only the largest count is certain to be of different students. */
function votersIn({ voters, hands, many }: PollTotals, round: number): number {
  const raised = hands?.[round] ?? [];
  return (voters[round] ?? 0) + (many ? Math.max(0, ...raised) : raised.reduce((sum, n) => sum + n, 0));
}

export const hasVotes = (poll: PollTotals): boolean => ROUNDS.some((round) => votersIn(poll, round) > 0);

/** The votes include the hands, as on the projector. */
export const votesTable = (polls: readonly PollTotals[]): readonly (readonly (string | number)[])[] => [
  COLUMNS,
  ...polls.filter(hasVotes).flatMap((poll, number) => {
    const { question, options, correct = [], counts, hands } = poll;
    return options.map((option, i) => [
      number + 1,
      question,
      optionCell(option),
      correct.length === 0 ? '' : correct.includes(i) ? 'yes' : 'no',
      ...ROUNDS.map((round) => (counts[round]?.[i] ?? 0) + (hands?.[round]?.[i] ?? 0)),
      ...ROUNDS.map((round) => votersIn(poll, round)),
      ...ROUNDS.map((round) => (hands ? (hands[round]?.[i] ?? 0) : '')),
    ]);
  }),
];
