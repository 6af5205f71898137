/** Replays the lecturer's run on a phone, and draws its last moment. */
import { type ReactElement, useEffect, useState } from 'react';
import { readTrace } from './logic/trace.ts';
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { createPlayer, type Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { ErrorBoundary, Loading } from '../../../views/ui/lazy.tsx';
import { loadForLesson } from '../../../app/course/loaded-lesson.ts';
import { Announcer } from '../../../app/workbench/Announcer.tsx';
import { Figure } from '../../../app/workbench/Figure.tsx';
import { receivedView, type SentFigure } from './sent-figure.ts';

const UNAVAILABLE = (
  <p className="phone-text">This figure cannot be shown here. Follow it on the projector.</p>
);

export function PhoneFigure({
  onExplore,
  ...figure
}: SentFigure & { readonly onExplore: ((run: Run) => void) | undefined }): ReactElement {
  const { trace, title } = figure;
  const [shown, setShown] = useState<{ readonly trace: string; readonly player?: Player }>();
  useEffect(() => {
    let isCurrent = true;
    readTrace(trace, loadForLesson).then(
      (run) => isCurrent && setShown({ trace, player: createPlayer(run, latest(run).index) }),
      () => isCurrent && setShown({ trace }),
    );
    return () => {
      isCurrent = false;
    };
  }, [trace]);
  const player = shown?.player;
  useEffect(() => () => player?.close(), [player]);
  if (!player) return shown ? UNAVAILABLE : <Loading />;
  return (
    <div className="phone-figure">
      <ErrorBoundary key={shown.trace} instead={() => UNAVAILABLE}>
        <Figure
          view={receivedView({ ...figure, trace: shown.trace }, player)}
          title={title}
          quiet
          locksLinks
        />
        <Announcer player={player} title={title} />
      </ErrorBoundary>
      {onExplore && (
        <Button size="large" onClick={() => onExplore(player.run())}>
          Explore this moment
        </Button>
      )}
    </div>
  );
}
