/** The pages under `#/practice`. */
import { type ReactElement, useEffect, useState } from 'react';
import { type KindId, kindIds, problemKinds, seedAfter } from '../../course/lesson/course/problem-kinds.ts';
import type { GeneratedProblem } from './logic/generate.ts';
import { Loading } from '../../views/ui/lazy.tsx';
import { Header } from '../../app/shell/Header.tsx';
import { useTitle } from '../../app/workbench/hooks.ts';
import { problemAddress, readPlace } from './address.ts';
import { attemptAt, progressIn, saveAttempt } from './attempts.ts';
import { useProblem } from './load-problem.ts';
import { ProblemForm } from './ProblemForm.tsx';
import { SolutionPage } from './SolutionPage.tsx';
import { WorksheetPage } from './WorksheetPage.tsx';

export function PracticePage({ path }: { readonly path: readonly string[] }): ReactElement {
  const place = readPlace(path);
  if (place.at === 'index') return <TopicList error={place.error} />;
  if (place.at === 'worksheet') return <WorksheetPage initial={place} />;
  return <ProblemLoader {...place} />;
}

function TopicList({ error }: { readonly error: string | undefined }): ReactElement {
  useTitle('Practice problems');
  // A worksheet should not repeat the first problems, which most students have seen.
  const [seed] = useState(() => 1000 + Math.floor(Math.random() * 900_000));
  return (
    <>
      <Header section="Practice" />
      <main className="practice" id="main">
        <h1>Practice problems</h1>
        {error !== undefined && (
          <p role="alert" className="problem-verdict" data-result="unreadable">
            {error}
          </p>
        )}
        <p>
          Each problem comes from a run of the protocol. Work out what happens next, check your answers, and
          then watch the solution.
        </p>
        <ul className="practice-topics">
          <li>
            <a href="#/puzzles">
              <h2>Puzzles</h2>
              <p>Play the network or the traitor, and break a protocol with your own moves.</p>
            </a>
          </li>
          {kindIds.map((kind) => {
            const { solved, next } = progressIn(kind);
            return (
              <li key={kind}>
                <a href={problemAddress(kind, next)}>
                  <h2>{problemKinds[kind].title}</h2>
                  <p>{problemKinds[kind].summary}</p>
                  {solved > 0 && <p className="label">{solved} solved</p>}
                </a>
              </li>
            );
          })}
        </ul>
        <p>
          Each topic also ends with open <a href="#/exam">exam questions</a> and model answers. That page also
          lists its key points and your mistakes.
        </p>
        <p>
          For a class, <a href={`#/practice/worksheet/${seed}`}>print a worksheet</a> in several versions,
          with an answer key.
        </p>
      </main>
    </>
  );
}

function ProblemLoader({
  at,
  kind,
  seed,
}: {
  readonly at: 'problem' | 'solution';
  readonly kind: KindId;
  readonly seed: number;
}): ReactElement {
  const loaded = useProblem(kind, seed);
  useEffect(() => {
    if (at === 'solution') saveAttempt(kind, seed, { score: 0 });
  }, [at, kind, seed]);
  if (!loaded) return <Loading />;
  return at === 'solution' ? (
    <SolutionPage {...loaded} onClose={() => location.assign(problemAddress(kind, seed))} />
  ) : (
    <ProblemPage problem={loaded.problem} />
  );
}

function ProblemPage({ problem }: { readonly problem: GeneratedProblem }): ReactElement {
  const { kind, seed, title } = problem;
  useTitle(title);
  return (
    <>
      <Header section="Practice" crumbs={['Practice', problemKinds[kind].title]} />
      <main className="practice" id="main">
        <h1>{title}</h1>
        <ProblemForm
          problem={problem}
          initialAnswers={attemptAt(kind, seed).answers}
          onChange={(attempt) => saveAttempt(kind, seed, attempt)}
        >
          <a className="button button-default" href={`${problemAddress(kind, seed)}/solution`}>
            Show solution
          </a>
          <a className="button button-default" href={problemAddress(kind, seedAfter(seed))}>
            Next problem
          </a>
        </ProblemForm>
        <p>
          <a href={`#/lesson/${problemKinds[kind].lesson}`}>Review the lesson</a> or{' '}
          <a href="#/practice">choose another topic</a>.
        </p>
      </main>
    </>
  );
}
