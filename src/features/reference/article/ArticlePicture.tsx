/** One moment of a run at full size. */
import { type ReactElement, use, useEffect, useState } from 'react';
import { createPlayer } from '../../../playback/player/player.ts';
import type { Schedule } from '../../../simulator/timeline/schedule.ts';
import { AssumedSize } from '../../../views/shared/drawing/size.ts';
import { describePicture } from '../../../views/description/description.ts';
import { NO_MARKS } from '../../../views/shared/subject/marks.ts';
import { pictureOf } from '../../../app/workbench/FigureDescription.tsx';
import { Figure } from '../../../app/workbench/Figure.tsx';
import { useNarration } from '../../../app/workbench/useNarration.ts';
import { SpaceTimeDiagram } from '../../../app/workbench/SpaceTimeDiagram.tsx';
import { argumentOf, forPrint, noteOn, type StillView } from '../../../app/workbench/figure-view.ts';
import type { RunFigureProps } from '../../../app/workbench/RunFigure.tsx';

export interface ArticlePictureProps extends Pick<RunFigureProps, 'title' | 'besideNote'> {
  readonly view: StillView;
  /** Its accessible name. */
  readonly name: string;
  /** Each new value plays the run from that moment up to the view's. */
  readonly replay?: { readonly from: number; readonly schedule: Schedule } | undefined;
}

/** In px, inside the border that article.css draws. */
const DIAGRAM_HEIGHT = 169;

export function ArticlePicture({ view, name, title, besideNote, replay }: ArticlePictureProps): ReactElement {
  const { run, index, show, focus = 'network' } = view;
  const [player] = useState(() => createPlayer(run, index));
  useEffect(() => {
    if (!replay) return;
    player.seekIndex(replay.from);
    player.playOut(replay.schedule, (isOver) => isOver && player.seekIndex(index));
  }, [player, index, replay]);
  useEffect(() => () => player.close(), [player]);
  // Acting on the nodes would change the run. Tables stay usable, because they scroll and have tabs.
  const disableNodes = (picture: HTMLElement | null): void =>
    void picture
      ?.querySelector('.figure-main')
      ?.toggleAttribute('inert', !argumentOf(view) && (focus === 'network' || focus === 'sequence'));
  const assumed = use(AssumedSize);
  const said = useNarration(player)?.happened ?? 'The initial state.';
  // The figure's own description is inert with it, and absent from a page without scripts.
  const { viewpoint, marks = NO_MARKS } = view;
  const described = describePicture(
    pictureOf({ player, viewpoint, shows: [focus, ...(show ?? [])].join(' ') }, marks),
  );
  return (
    <div className="article-picture" data-argument={argumentOf(view)?.kind} ref={disableNodes}>
      {!argumentOf(view) && (
        <p className="visually-hidden">
          {said} {noteOn(view)} {described.join(' ')}
        </p>
      )}
      <Figure
        view={forPrint({ ...view, player })}
        {...{ title, besideNote }}
        name={title ? `${name}, ${title}` : name}
        showProperties
        quiet
        locksLinks
      />
      {show?.includes('space-time') && focus === 'network' && !argumentOf(view) && (
        <div className="article-diagram" inert>
          <AssumedSize value={assumed && { ...assumed, height: DIAGRAM_HEIGHT }}>
            <SpaceTimeDiagram player={player} />
          </AssumedSize>
        </div>
      )}
    </div>
  );
}
