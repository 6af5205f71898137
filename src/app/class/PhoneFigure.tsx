/** Replays the lecturer's run on a phone, and draws its last moment. */
import { type ReactElement, useEffect, useState } from 'react';
import { currentPanels } from '../../compat/panels.ts';
import { currentPanelName, type Picture } from '../../lesson/picture.ts';
import type { ClassScreen } from '../../voting/messages.ts';
import { readTrace } from '../../voting/trace.ts';
import { latest, type Run } from '../../drivers/run.ts';
import { createPlayer, type Player } from '../../player/player.ts';
import { Button } from '../../ui/Button.tsx';
import { ErrorBoundary, Loading } from '../../ui/lazy.tsx';
import { loadWithFigure } from '../course/loaded-lesson.ts';
import { Announcer } from '../workbench/Announcer.tsx';
import { MarksContext, NO_MARKS } from '../../views/marks.ts';
import { Figure } from '../workbench/Figure.tsx';

type SentFigure = ClassScreen['figures'][number];

const UNAVAILABLE = (
  <p className="phone-text">This figure cannot be shown here. Follow it on the projector.</p>
);

export function PhoneFigure({
  trace,
  title,
  show,
  focus,
  since,
  hidesHints = false,
  eyes,
  onExplore,
}: SentFigure & { readonly onExplore: ((run: Run) => void) | undefined }): ReactElement {
  const [shown, setShown] = useState<{ readonly trace: string; readonly player?: Player }>();
  useEffect(() => {
    let isCurrent = true;
    readTrace(trace, loadWithFigure).then(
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
  const to = player.moment().index;
  const marks = {
    ...NO_MARKS,
    hidesHints,
    ...(since !== undefined && { step: { from: Math.min(since, to), to } }),
  };
  return (
    <div className="phone-figure">
      <ErrorBoundary key={shown.trace} instead={() => UNAVAILABLE}>
        <MarksContext value={marks}>
          <Figure
            focus={focus && (currentPanelName(focus) as Picture)}
            player={player}
            selection={undefined}
            onSelect={() => undefined}
            caption=""
            title={title}
            show={currentPanels(show)}
            viewpoint={eyes}
            quiet
            locksLinks
          />
        </MarksContext>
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
