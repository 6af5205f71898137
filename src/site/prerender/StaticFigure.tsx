/** A figure that needs no script. With one, its button loads the app's figure in its place. */
import { AnimatePresence } from 'framer-motion';
import type { CSSProperties, ReactElement, ReactNode } from 'react';
import { writeRoute } from '../../playback/links/route.ts';
import { lessonPath, rootOf } from '../../playback/links/static-page.ts';
import { Button } from '../../views/ui/Button.tsx';
import { AssumedSize } from '../../views/shared/drawing/size.ts';
import type { ArticleFigureProps } from '../../features/reference/article/ArticleFigure.tsx';
import { ArticlePicture } from '../../features/reference/article/ArticlePicture.tsx';
import {
  figureClass,
  figureName,
  type FigurePictures,
  picturesOf,
  TASK_CAPTION,
  taskPictures,
} from '../../features/reference/article/figure-pictures.ts';
import { stepHref } from '../../app/course/step-link.ts';
import type { PlayedScript } from '../../app/stop/still-views.ts';
import { argumentOf, noteOn, type StillView } from '../../app/workbench/figure-view.ts';

/** A view is laid out for a width in px, so each is drawn twice. static-page.css picks one, and scales it to its column. */
const LAYOUTS = { wide: 600, narrow: 356 };
/** As in article.css. */
const heightOf = (view: StillView): number =>
  ['quorums', 'table'].includes(argumentOf(view)?.kind ?? '') ? 260 : 380;

export const playHref = ({ lesson, stops }: PlayedScript, index: number): string =>
  rootOf(lessonPath(lesson.id)) +
  stepHref(lesson, lesson.steps[stops[index]!.step]!, stops[index]!.stopNumber);

interface StillProps {
  readonly shown: FigurePictures;
  /** What the picture shows, for a screen reader. */
  readonly description: string;
  /** The caption. */
  readonly children: ReactNode;
}

export function Still({ shown, description, children }: StillProps): ReactElement {
  return (
    <figure
      className={`${figureClass(shown)} figure-printed figure-static static-figure`}
      data-asking={shown.isAsking || undefined}
    >
      {shown.pictures.map((picture, side) => {
        const { title, name, view } = picture;
        const argument = argumentOf(view);
        const said =
          argument?.kind === 'table'
            ? argument.rows
                .map((row) => row.map(({ text, epoch }) => [epoch, text].join(' ').trim()).join(', '))
                .join('. ')
            : description;
        return (
          <div
            key={side}
            className="static-picture"
            role="img"
            aria-label={[title ?? name, noteOn(view), said].filter(Boolean).join('. ')}
          >
            {Object.entries(LAYOUTS).map(([layout, width]) => (
              <div
                key={layout}
                className={`static-${layout} scaled-flow`}
                style={{ '--drawn': `${width + 2}px` } as CSSProperties}
                inert
              >
                <AssumedSize value={{ width, height: heightOf(view) }}>
                  {/* Elements that would fade in are drawn as they end up. */}
                  <AnimatePresence initial={false}>
                    <ArticlePicture {...picture} />
                  </AnimatePresence>
                </AssumedSize>
              </div>
            ))}
          </div>
        );
      })}
      <figcaption className="flow">{children}</figcaption>
    </figure>
  );
}

export function StaticFigure({
  played,
  figure: { stop, number, caption, isSolution },
  isCover = false,
}: ArticleFigureProps): ReactElement {
  const { id } = played.lesson;
  const name = figureName(number, isCover);
  const shown = picturesOf(played, stop, name, isSolution);
  const verb = shown.stretches.length > 0 ? 'Play' : shown.hasControls && 'Explore';
  return (
    <Still shown={shown} description={caption}>
      <span>
        {!isCover && <b>Fig. {number}.</b>} {caption}
      </span>
      {verb && (
        <Button
          size="small"
          icon="play"
          className="static-play"
          lang="en"
          aria-label={`${verb} ${name.toLowerCase()}`}
          data-frame={`${rootOf(lessonPath(id))}?embed=1${writeRoute({ page: 'article', lesson: id, figure: number })}`}
        >
          {verb}
        </Button>
      )}
      <a className="static-play" href={playHref(played, stop)} lang="en">
        Open in the lesson
      </a>
    </Still>
  );
}

export function StaticTaskFigure({ played }: Pick<ArticleFigureProps, 'played'>): ReactElement | undefined {
  const shown = taskPictures(played);
  return (
    shown && (
      <Still shown={shown} description={TASK_CAPTION}>
        <span lang="en">{TASK_CAPTION}</span>
      </Still>
    )
  );
}
