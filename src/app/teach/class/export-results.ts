/** Downloads a room's phone votes as CSV, with one row per option. */
import { csvFile, type Separator } from '../../../course/lesson/files/csv.ts';
import { save } from '../../shell/download.ts';
import { fetchResults } from './host.ts';

const COLUMNS = [
  'Number',
  'Question',
  'Option',
  'Correct',
  'Votes in round 1',
  'Votes in round 2',
  'Voters in round 1',
  'Voters in round 2',
];

export async function exportResults(code: string, separator: Separator): Promise<void> {
  const rows = (await fetchResults())
    ?.filter(({ voters }) => voters.some((count) => count > 0))
    .flatMap(({ question, options, correct = [], counts, voters }, number) =>
      options.map((option, i) => [
        number + 1,
        question,
        option,
        correct.length === 0 ? '' : correct.includes(i) ? 'yes' : 'no',
        ...counts.map((round) => round[i]!),
        ...voters,
      ]),
    );
  if (rows) save(csvFile([COLUMNS, ...rows], separator), `parley-votes-${code}.csv`);
}
