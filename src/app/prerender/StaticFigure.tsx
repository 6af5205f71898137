/** A figure that needs no script. All of it is a link to its stop in the app. */
import { AnimatePresence } from 'framer-motion';
import type { CSSProperties, ReactElement } from 'react';
import { AssumedSize } from '../../views/size.ts';
import { ArticleFigure } from '../reference/article/ArticleFigure.tsx';
import { figuresOf, type PassageMoment } from '../reference/article/passage-figures.ts';
import { narrationAt } from '../workbench/hooks.ts';

/** A view is laid out for a width in px, so each is drawn twice. static-page.css picks one, and scales it to its column. */
const LAYOUTS = { wide: 600, narrow: 356 };
/** As in article.css. */
const HEIGHT = 380;

interface StaticFigureProps extends PassageMoment {
  readonly caption: string;
  readonly href: string;
}

export function StaticFigure({ caption, href, ...moment }: StaticFigureProps): ReactElement {
  return (
    <figure className="static-figure" data-asking={moment.hidesHints || undefined}>
      {figuresOf(moment).map((figure, side) => (
        <div
          key={side}
          className="static-picture"
          role="img"
          aria-label={`${figure.title ?? figure.name}. ${figure.step.focus === 'argument' ? caption : (narrationAt(figure.run, figure.index)?.happened ?? 'The initial state.')}`}
        >
          {Object.entries(LAYOUTS).map(([name, width]) => (
            <div
              key={name}
              className={`static-${name} scaled-flow`}
              style={{ '--drawn': `${width + 2}px` } as CSSProperties}
              inert
            >
              <AssumedSize value={{ width, height: HEIGHT }}>
                {/* Elements that would fade in are drawn as they end up. */}
                <AnimatePresence initial={false}>
                  <ArticleFigure {...figure} />
                </AnimatePresence>
              </AssumedSize>
            </div>
          ))}
        </div>
      ))}
      <figcaption className="flow">
        <span className="aside">{caption}</span>
        <a
          className="static-play"
          href={href}
          lang="en"
          aria-label={`Play from here: figure ${moment.number}`}
        >
          Play from here
        </a>
      </figcaption>
    </figure>
  );
}
