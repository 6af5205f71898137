/** The top bar of an assignment: the student, the score, and any trouble with saving. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../../views/ui/Button.tsx';
import { ThemeButton } from '../../../../app/shell/Header.tsx';
import { scored, totalsOf } from '../../../../stored/grades/scoring.ts';
import type { AssignmentSession } from './session.ts';
import { PropertyStatus } from '../../../../app/workbench/PropertyStatus.tsx';

interface AssignmentHeaderProps {
  readonly session: AssignmentSession;
  readonly hasFigure: boolean;
  readonly onResults: () => void;
}

export function AssignmentHeader({ session, hasFigure, onResults }: AssignmentHeaderProps): ReactElement {
  const { player, storage, exercises } = session;
  const { work, hasFailed } = useStore(session.store);
  const { lessonPlayer } = useStore(player.store);
  const { points, outOf } = totalsOf(scored(exercises, work));
  // Beside a figure, the score would give away a prediction before its run has played.
  const showsScore = outOf > 0 && !hasFigure;
  return (
    <header className="assign-header">
      <div className="header">
        <span className="header-crumbs">
          <span className="header-crumb">
            <bdi>{storage.student.name}</bdi> · <bdi>{player.lecture.title}</bdi>
          </span>
        </span>
        <span className="header-middle">
          {hasFigure && !lessonPlayer.beside && <PropertyStatus player={lessonPlayer.player} compact={3} />}
        </span>
        <Button onClick={onResults}>{showsScore ? `Results: ${points} of ${outOf}` : 'Results'}</Button>
        <ThemeButton />
      </div>
      {storage.readOnly !== undefined && (
        <p role="alert" className="lecture-error">
          {storage.readOnly}
        </p>
      )}
      {hasFailed && (
        <p role="alert" className="lecture-error assign-unsaved">
          Your {storage.kind === 'lms' ? 'course site' : 'browser'} has not saved your latest work. Keep this
          page open to try again. If this continues, open Results and save a results file before you leave.{' '}
          <Button size="small" onClick={session.save}>
            Retry
          </Button>
        </p>
      )}
    </header>
  );
}
