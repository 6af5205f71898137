/** The pages under `#/puzzles`: the list, and each puzzle. */
import type { ReactElement } from 'react';
import { puzzles, allPuzzles } from 'virtual:puzzles';
import { PUZZLE_LEVELS } from '../../course/lesson/course/puzzle.ts';

import { useTitle } from '../workbench/hooks.ts';
import { Header } from '../shell/Header.tsx';
import { PuzzleCard } from './PuzzleCard.tsx';
import { PuzzlePage } from './PuzzlePage.tsx';
import { solvedIn } from './load-puzzle.ts';
import './puzzles.css';

const LEVEL_TITLES = { easy: 'Easy', medium: 'Medium', hard: 'Hard' };

export function PuzzlesPage({ name }: { readonly name: string }): ReactElement {
  const puzzle = allPuzzles.find(({ id }) => id === name);
  return puzzle ? <PuzzlePage puzzle={puzzle} /> : <PuzzleList unknown={name} />;
}

/** `unknown` is the name that the address asked for in vain, or empty. */
function PuzzleList({ unknown }: { readonly unknown: string }): ReactElement {
  useTitle('Puzzles');
  const solved = puzzles.filter(solvedIn).length;
  const earlier = allPuzzles.filter((puzzle) => puzzle.edition && solvedIn(puzzle));
  return (
    <>
      <Header section="Practice" crumbs={['Puzzles']} />
      <main className="puzzles" id="main">
        <h1>Puzzles</h1>
        {unknown !== '' && (
          <p role="alert">{`There is no puzzle called “${unknown.slice(0, 40)}”. Choose one below.`}</p>
        )}
        <p>
          You are the network, and sometimes the traitor. The nodes follow their protocol to the letter, while
          you decide what goes wrong. Each puzzle explains its own rules.
        </p>
        {solved > 0 && <p className="ok">{`You have solved ${solved} of ${puzzles.length}.`}</p>}
        {PUZZLE_LEVELS.map((level) => (
          <section key={level}>
            <h2>{LEVEL_TITLES[level]}</h2>
            <ul className="puzzle-cards">
              {puzzles.map(
                (puzzle) => puzzle.level === level && <PuzzleCard key={puzzle.id} puzzle={puzzle} />,
              )}
            </ul>
          </section>
        ))}
        {earlier.length > 0 && (
          <section>
            <h2>Earlier puzzles that you solved</h2>
            <ul className="puzzle-cards">
              {earlier.map((puzzle) => (
                <PuzzleCard key={puzzle.id} puzzle={puzzle} />
              ))}
            </ul>
          </section>
        )}
      </main>
    </>
  );
}
