/** The page on which a student works through an assignment. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { isSlideAt } from '../../lectures/content/load-items.ts';
import { numberedItemAt } from '../../lectures/content/numbering.ts';
import { lectureShortcuts } from '../../lectures/play/lecture-keys.ts';
import { LectureProgress } from '../../lectures/play/LectureProgress.tsx';
import { FigureItem, useItemScroll } from '../../lectures/play/ReadingView.tsx';
import { useShortcuts } from '../../../../app/shell/keyboard.ts';
import { lessonShortcuts } from '../../../../app/controls/shortcuts.ts';
import { PageDialogs } from '../../../../app/dialogs/PageDialogs.tsx';
import { usePage } from '../../../../app/controls/usePage.ts';
import { AssignmentHeader } from './AssignmentHeader.tsx';
import { ResultsSummary } from './ResultsSummary.tsx';
import type { AssignmentSession } from './session.ts';
import { TextPage } from './TextPage.tsx';

/** The keys for presenting, sharing and detours. */
const UNUSED_KEYS = new Set(['B', 'code:Period', 'W', 'F', 'Shift F5', 'Q', 'E', 'Shift E']);

/** `closed` is shown once the session has ended. */
export function AssignmentView({
  session,
  closed,
}: {
  readonly session: AssignmentSession;
  readonly closed: ReactElement;
}): ReactElement {
  return useStore(session.store, ({ isClosed }) => isClosed) ? closed : <CurrentItem session={session} />;
}

function CurrentItem({ session }: { readonly session: AssignmentSession }): ReactElement {
  const { player } = session;
  const { lessonPlayer, current, index } = useStore(player.store);
  const isSlide = isSlideAt(current, useStore(lessonPlayer.store).stopIndex);
  const page = usePage(lessonPlayer.player);
  const { onSelect, setDialog } = page;
  const [isConfirming, setConfirming] = useState(false);
  const onOverview = (): void => setDialog('overview');
  const onClose = (): void => {
    setDialog(undefined);
    setConfirming(false);
  };
  const onGo = (to: number): void => {
    onClose();
    player.go(to);
  };
  const onNext = (): void => {
    onSelect(undefined);
    if (session.needsAnswer()) setConfirming(true);
    else player.lessonPlayer().next();
  };
  useItemScroll(current, isSlide);
  useEffect(() => player.subscribe(() => onSelect(undefined)), [player, onSelect]);
  const shortcuts = lessonShortcuts({ ...page.handlers, lesson: lessonPlayer, onNext, onOverview });
  useShortcuts(
    lectureShortcuts(shortcuts, player, onOverview).filter(({ keys }) => !UNUSED_KEYS.has(keys[0]!)),
  );
  const parts = {
    onNext,
    header: <AssignmentHeader session={session} hasFigure={!isSlide} onResults={onOverview} />,
    progress: <LectureProgress player={player} onOverview={onOverview} />,
  };
  return (
    <>
      {isSlide ? (
        <TextPage key={index} session={session} {...parts} />
      ) : (
        <FigureItem key={index} player={player} page={page} {...parts} />
      )}
      <PageDialogs page={page} player={lessonPlayer.player} />
      {page.dialog === 'overview' && (
        <Dialog title="Your results" onClose={onClose} wide>
          <ResultsSummary session={session} onGo={onGo} />
        </Dialog>
      )}
      {isConfirming && (
        <Dialog title="You have not chosen an answer" onClose={onClose}>
          <p>Only your first answer counts. If you look at the answer now, this question scores 0.</p>
          <div className="dialog-buttons flow">
            <Button variant="primary" onClick={onClose}>
              Back to the question
            </Button>
            <Button onClick={() => onGo(numberedItemAt(player.items, index)!.end)}>Skip for now</Button>
            <Button
              onClick={() => {
                onClose();
                lessonPlayer.next();
              }}
            >
              Show answer (0 points)
            </Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
