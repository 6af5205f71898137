/** Back and Next below an item that has no figure. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../../views/ui/Button.tsx';
import { nextLabel } from '../../../../app/stop/LessonColumn.tsx';
import type { LecturePlayer } from './lecture-player.ts';
import { useTaskState } from '../../../../app/stop/task/useTaskState.ts';

interface ItemNavigationProps {
  readonly player: LecturePlayer;
  readonly onNext: () => void;
  /** Replaces Next on the closing page. */
  readonly atEnd?: ReactElement;
}

export function ItemNavigation({ player, onNext, atEnd }: ItemNavigationProps): ReactElement {
  const { lessonPlayer, current, index } = useStore(player.store);
  const { stopIndex } = useStore(lessonPlayer.store);
  useTaskState(lessonPlayer.player);
  const label = useStore(lessonPlayer.store, () => nextLabel(lessonPlayer));
  return (
    <nav className="flow" aria-label="Steps" data-step-controls>
      <Button disabled={index + stopIndex === 0} onClick={() => lessonPlayer.back()}>
        Back
      </Button>
      {current === player.closing ? (
        atEnd
      ) : (
        <Button variant="primary" onClick={onNext}>
          {label}
        </Button>
      )}
    </nav>
  );
}
