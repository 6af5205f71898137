/** Reads the files that the lecturer chose as decks, with a dialog that shows the progress and can cancel. */
import { memo, type ReactElement, useEffect, useRef, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import type { DeckReadOptions } from './deck.ts';
import './first-page.css';

export interface DeckWork extends DeckReadOptions {
  readonly signal: AbortSignal;
  /** Says what is being done. */
  readonly onPhase: (phase: string) => void;
}

interface DeckReader {
  /** Runs the work, and resolves to its result, to its error message, or to undefined if it was cancelled. */
  readonly run: <T extends object>(
    work: (options: DeckWork) => Promise<T>,
  ) => Promise<T | string | undefined>;
  readonly dialog: ReactElement | undefined;
}

interface Progress {
  readonly phase: string;
  readonly done?: number;
  readonly total?: number;
  readonly firstPage?: HTMLCanvasElement;
}

/** Each report renders the whole page again, which would slow the reading down. */
const PROGRESS_EVERY_MS = 100;

const FirstPage = memo(function FirstPage({
  picture,
}: {
  readonly picture: HTMLCanvasElement;
}): ReactElement {
  return (
    <div
      className="deck-first-page"
      role="img"
      aria-label="First page"
      ref={(holder) => holder?.replaceChildren(picture)}
    />
  );
});

export function useDeckReader(): DeckReader {
  const [progress, setProgress] = useState<Progress>();
  const running = useRef<AbortController>(undefined);
  const cancel = (): void => {
    running.current?.abort();
    setProgress(undefined);
  };
  useEffect(() => () => running.current?.abort(), []);
  return {
    async run(work) {
      running.current?.abort();
      const { signal } = (running.current = new AbortController());
      const report = (change: (old: Progress | undefined) => Progress | undefined): void => {
        if (!signal.aborted) setProgress(change);
      };
      let reportedAt = -Infinity;
      const result = await work({
        signal,
        onPhase: (phase) => report(() => ({ phase })),
        onFirstPage: (firstPage) => report((old) => old && { ...old, firstPage }),
        onProgress(done, total) {
          if (done < total && performance.now() - reportedAt < PROGRESS_EVERY_MS) return;
          reportedAt = performance.now();
          report((old) => old && { ...old, done, total });
        },
      }).catch(messageOf);
      if (signal.aborted) return undefined;
      setProgress(undefined);
      return result;
    },
    dialog: progress && (
      <Dialog title="Importing slides" onClose={cancel}>
        <div className="lecture-form">
          {progress.firstPage && <FirstPage picture={progress.firstPage} />}
          <p role="status">{progress.phase}</p>
          <div className="lecture-progress">
            <progress aria-label="Pages read" value={progress.done} max={progress.total} />
            {progress.total !== undefined && `${progress.done} of ${progress.total} pages`}
          </div>
          <p className="mute">The file stays in this browser. Nothing is uploaded.</p>
        </div>
        <div className="dialog-buttons flow">
          <Button onClick={cancel}>Cancel</Button>
        </div>
      </Dialog>
    ),
  };
}
