/** An item without a figure: a slide, a practice problem, or the results at the end. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { plural } from '../../../../engine/words.ts';
import type { GeneratedProblem } from '../../../practice/logic/generate.ts';
import { MAX_ANSWER_LENGTH } from '../../../practice/logic/grade.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { ItemText } from '../../lectures/play/ReadingView.tsx';
import { ProblemForm } from '../../../practice/ProblemForm.tsx';
import { ResultsSummary } from './ResultsSummary.tsx';
import type { AssignmentSession } from './session.ts';
import { ItemNavigation } from '../../lectures/play/ItemNavigation.tsx';

interface TextPageProps {
  readonly session: AssignmentSession;
  readonly header: ReactElement;
  readonly progress: ReactElement;
  readonly onNext: () => void;
}

export function TextPage({ session, header, progress, onNext }: TextPageProps): ReactElement {
  const { player } = session;
  const { current } = useStore(player.store);
  const isEnd = current === player.closing;
  return (
    <>
      {header}
      <main id="main" className="lecture-page lecture-reading">
        {progress}
        {isEnd ? (
          <>
            <h1>Your results</h1>
            <ResultsSummary session={session} onGo={player.go} />
          </>
        ) : (
          <ItemText player={player} />
        )}
        {current.target.problem && <ScoredProblem session={session} problem={current.target.problem} />}
        <ItemNavigation player={player} onNext={onNext} />
      </main>
    </>
  );
}

function ScoredProblem({
  session,
  problem,
}: Pick<TextPageProps, 'session'> & { readonly problem: GeneratedProblem }): ReactElement {
  const name = `${problem.kind}/${problem.seed}`;
  const { answers = [], score } = useStore(session.store, () => session.entryOf(name)) ?? {};
  const points = plural(problem.parts.length, 'point');
  return (
    <ProblemForm
      problem={problem}
      initialAnswers={answers}
      onChange={(attempt) =>
        session.record(name, {
          score: attempt.score ?? undefined,
          answers: attempt.answers.map((text) => text.slice(0, MAX_ANSWER_LENGTH)),
        })
      }
    >
      <Button
        onClick={() => {
          session.record(name, { answers, score: 0 });
          session.player.lessonPlayer().go(1, true);
        }}
      >
        {score === undefined ? 'Show solution (0 points)' : 'Show solution'}
      </Button>
      <span className="mute">
        {score === undefined
          ? `Your first check counts, for up to ${points}.`
          : `Your first attempt scored ${score} of ${points}.`}
      </span>
    </ProblemForm>
  );
}
