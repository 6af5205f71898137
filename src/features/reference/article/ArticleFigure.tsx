/** A figure of an article, which plays in place. */
import { type ReactElement, useMemo, useState } from 'react';
import type { PrintedFigure } from '../../../course/lesson/printed.ts';
import { schedule } from '../../../simulator/timeline/schedule.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { stepHref } from '../../../app/course/step-link.ts';
import { ArticlePicture } from './ArticlePicture.tsx';
import { figureClass, figureName, picturesOf, TASK_CAPTION, taskPictures } from './figure-pictures.ts';
import type { PlayedScript } from '../../../app/stop/still-views.ts';

export interface ArticleFigureProps {
  readonly played: PlayedScript;
  readonly figure: PrintedFigure;
  /** It stands at the top of a static page. */
  readonly isCover?: boolean;
}

/** With `isFramed`, it takes the place of a static page's figure, whose reader has asked to play it. */
export function ArticleFigure({
  played,
  figure: { stop, number, caption, isSolution },
  isCover = false,
  isFramed = false,
}: ArticleFigureProps & { readonly isFramed?: boolean }): ReactElement {
  const name = figureName(number, isCover);
  const shown = useMemo(() => picturesOf(played, stop, name, isSolution), [played, stop, name, isSolution]);
  const { pictures, stretches, isAsking } = shown;
  const [plays, setPlays] = useState(Number(isFramed));
  const replays = useMemo(() => {
    if (plays === 0 || !stretches[0]) return [];
    const paced = schedule(stretches[0], 0, stretches[1]);
    return stretches.map(({ from }) => ({ from, schedule: paced }));
  }, [plays, stretches]);
  const { step, stopNumber } = played.stops[stop]!;
  return (
    <figure className={`${figureClass(shown)} figure-printed`} data-asking={isAsking || undefined}>
      {pictures.map((picture, side) => (
        <ArticlePicture key={side} {...picture} replay={replays[side]} />
      ))}
      <figcaption className="flow">
        <span>
          {!isCover && <b>Fig. {number}.</b>} {caption}
        </span>
        {stretches.length > 0 && (
          <Button
            size="small"
            icon="play"
            aria-label={`Play ${name.toLowerCase()}`}
            onClick={() => setPlays(plays + 1)}
          >
            Play
          </Button>
        )}
        <a
          href={
            (isFramed ? location.pathname : '') +
            stepHref(played.lesson, played.lesson.steps[step]!, stopNumber)
          }
          target={isFramed ? '_parent' : undefined}
          lang="en"
        >
          Open in the lesson
        </a>
      </figcaption>
    </figure>
  );
}

export function TaskFigure({ played }: Pick<ArticleFigureProps, 'played'>): ReactElement | undefined {
  const shown = useMemo(() => taskPictures(played), [played]);
  return (
    shown && (
      <figure className={figureClass(shown)}>
        <ArticlePicture {...shown.pictures[0]!} />
        <figcaption>
          <span lang="en">{TASK_CAPTION}</span>
        </figcaption>
      </figure>
    )
  );
}
