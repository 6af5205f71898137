/** A puzzle in the list: the state in which it starts, and how well the user has solved it. */
import { type ReactElement, useCallback, useRef } from 'react';
import type { Puzzle } from '../../course/lesson/course/puzzle.ts';
import { playLesson } from '../../course/lesson/playback/playback.ts';

import { plural } from '../../engine/words.ts';
import { useSize } from '../../views/shared/drawing/size.ts';
import { useAsync } from '../shell/useAsync.ts';
import { NETWORK_ALONE, type StillView } from '../workbench/figure-view.ts';
import { Still } from '../workbench/Still.tsx';
import { loadPuzzle, puzzleHref, solvedIn } from './load-puzzle.ts';
import { taskStartView } from '../stop/still-views.ts';

/** The layout size of the picture, which puzzles.css repeats as a ratio. */
const DRAWN = { width: 560, height: 420 };

async function startOf(puzzle: Puzzle): Promise<StillView> {
  const { lesson, protocol, beside } = await loadPuzzle(puzzle);
  const { branch, stops, beside: second } = playLesson(lesson, protocol, beside?.protocol);
  const runs = [{ protocol, branch }, ...(second ? [second] : [])];
  return { ...taskStartView({ lesson, stops, runs })!, show: NETWORK_ALONE };
}

export function PuzzleCard({ puzzle }: { readonly puzzle: Puzzle }): ReactElement {
  const { value: view } = useAsync(useCallback(() => startOf(puzzle), [puzzle]));
  const box = useRef<HTMLAnchorElement>(null);
  const size = useSize(box);
  const best = solvedIn(puzzle);
  return (
    <li className="puzzle-card">
      {/* It repeats the title's link for the mouse. */}
      <a ref={box} className="puzzle-picture" href={puzzleHref(puzzle)} tabIndex={-1} aria-hidden="true">
        {view && size && <Still view={view} width={size.width} drawn={DRAWN} />}
      </a>
      <h3>
        <a href={puzzleHref(puzzle)}>{puzzle.title}</a>
      </h3>
      <p>{puzzle.teaser}</p>
      <p className="detail">
        {best !== undefined && <b className="ok">{`✓ Solved in ${plural(best, 'move')}. `}</b>}
        {`Fewest moves known: ${Math.min(puzzle.fewestMoves, best ?? Infinity)}`}
      </p>
    </li>
  );
}
