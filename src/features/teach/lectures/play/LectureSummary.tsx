/** The reader's results at the end of a lecture, with a way back to each question. */
import { type ReactElement, useState } from 'react';
import { plural } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { numberedItemAt } from '../content/numbering.ts';
import type { LecturePlayer } from './lecture-player.ts';
import { type ItemResult, resultsOf } from './results.ts';

function verdictOf({ score, outOf }: ItemResult): string {
  if (score === undefined) return 'Not answered';
  if (outOf > 1) return `${score} of ${outOf} parts correct at the first check`;
  return score === 1 ? 'Correct' : 'Incorrect';
}

export function LectureSummary({ player }: { readonly player: LecturePlayer }): ReactElement | null {
  const [results] = useState(() => resultsOf(player.items));
  const sum = (field: 'score' | 'outOf'): number =>
    results.reduce((total, result) => total + (result[field] ?? 0), 0);
  if (results.length === 0) return null;
  return (
    <section>
      <h2>
        Your answers: {sum('score')} of {plural(sum('outOf'), 'point')}
      </h2>
      <ul>
        {results.map((result) => (
          <li key={result.name} className="lecture-found">
            <p>
              {result.label}
              <small>{verdictOf(result)}</small>
            </p>
            <Button onClick={() => player.go(result.index)}>
              Go to item {numberedItemAt(player.items, result.index)!.number}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
