/** One figure alone, in the frame that a static page lays over its still picture. */
import { type ReactElement, useEffect, useRef } from 'react';
import { ArticleFigure, type ArticleFigureProps } from './ArticleFigure.tsx';

export function FramedFigure(props: ArticleFigureProps): ReactElement {
  const root = useRef<HTMLElement>(null);
  useEffect(() => {
    // Null unless the page around it is of the same origin.
    const frame = window.frameElement as HTMLElement | null;
    if (!frame) return undefined;
    const observer = new ResizeObserver(() => {
      frame.style.height = `${root.current?.offsetHeight ?? 0}px`;
      if (frame.hasAttribute('data-ready')) return;
      frame.toggleAttribute('data-ready', true);
      // The button that the reader pressed has gone with the still picture.
      root.current!.querySelector<HTMLElement>('figcaption :is(button, a)')!.focus({ preventScroll: true });
    });
    observer.observe(root.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <main ref={root} id="main" className="article-framed" lang={props.played.lesson.lang}>
      <ArticleFigure {...props} isFramed isCover={Boolean(window.frameElement?.closest('.static-opening'))} />
    </main>
  );
}
