/** Says that the figure has left the lesson's script, and how to return. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { isWhatIf } from '../../player/what-if.ts';
import { Button } from '../../ui/Button.tsx';

const NOTICE = 'This is a what-if run.';

interface WhatIfNoticeProps {
  readonly lessonPlayer: LessonPlayer;
  /** The audience cannot press a button, so the projector names the key. */
  readonly isProjected?: boolean;
  /** False where the page's own main button ends the what-if. */
  readonly hasButton?: boolean;
}

/** Renders nothing while the figure follows the script. */
export function WhatIfNotice({
  lessonPlayer,
  isProjected,
  hasButton = true,
}: WhatIfNoticeProps): ReactElement | null {
  if (!useStore(lessonPlayer.player.store, isWhatIf)) return null;
  return isProjected ? (
    <p className="presentation-off" role="status">
      {NOTICE} <kbd>R</kbd> ends it.
    </p>
  ) : (
    <p className="lesson-off flow" role="status">
      <span>{NOTICE}</span>
      {hasButton && (
        <Button onClick={() => lessonPlayer.backOnScript()} kbd="R">
          End what-if
        </Button>
      )}
    </p>
  );
}
