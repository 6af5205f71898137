/** A small picture of an item. It is drawn only while it is in view, because a lecture can have hundreds. */
import { memo, type ReactElement, useEffect, useMemo, useRef, useState } from 'react';
import { StopStill } from '../../../app/stop/StopStill.tsx';
import { NETWORK_ALONE } from '../../../app/workbench/figure-view.ts';
import { thumbnailBox, thumbnailContent } from '../../../app/workbench/thumbnail-style.ts';
import { isSlideAt, type LoadedItem } from './content/load-items.ts';
import { Slide } from './Slide.tsx';

interface ThumbnailProps {
  readonly of: LoadedItem | undefined;
  /** By default the first, because a later stop could give away the answer to a question. */
  readonly stop?: number;
  /** In CSS px. */
  readonly width: number;
  /** Draws it at once, in view or not. */
  readonly isEager?: boolean;
}

const SCREEN = { width: 1280, height: 720 };
/** A figure is laid out at half that size, as the projector magnifies it. */
const FIGURE = { width: 640, height: 360 };
/** A figure fills the room that it gets, and would touch the frame. */
const FIGURE_SHARE = 0.92;

/** Items that only scroll past are not drawn. */
const SETTLE_MS = 60;

/** A slide that has nothing but a question would look empty. */
function withQuestionAsText(loaded: LoadedItem): LoadedItem {
  const [first] = loaded.questions;
  if (!first || loaded.prose.length > 0) return loaded;
  const items = first.options.map(({ text }) => text);
  return {
    ...loaded,
    prose: [
      { kind: 'paragraph', text: first.question },
      { kind: 'list', ordered: true, items },
    ],
  };
}

export const Thumbnail = memo(function Thumbnail({
  of,
  stop = 0,
  width,
  isEager = false,
}: ThumbnailProps): ReactElement {
  const frame = useRef<HTMLDivElement>(null);
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    let timer = 0;
    const observer = new IntersectionObserver((entries) => {
      clearTimeout(timer);
      timer = window.setTimeout(() => setVisible(entries.at(-1)!.isIntersecting), SETTLE_MS);
    });
    observer.observe(frame.current!);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
    };
  }, []);
  const scale = width / SCREEN.width;
  const height = SCREEN.height * scale;
  return (
    <div
      ref={frame}
      className="lecture-thumbnail"
      style={thumbnailBox(width, height)}
      inert
      aria-hidden="true"
    >
      {of &&
        (isEager || isVisible) &&
        (isSlideAt(of, 0) ? (
          <div
            className="lecture-thumbnail-screen scaled"
            style={thumbnailContent(SCREEN.width, SCREEN.height, scale)}
          >
            <Slide of={withQuestionAsText(of)} />
          </div>
        ) : (
          <StopPicture
            index={stop}
            key={`${of.item.target} ${of.item.from ?? ''} ${of.target.lesson.script}`}
            target={of.target}
            width={width}
          />
        ))}
    </div>
  );
});

function StopPicture({
  target,
  index,
  width,
}: Pick<LoadedItem, 'target'> & { readonly index: number; readonly width: number }): ReactElement {
  const playback = useMemo(() => {
    const whole = target.playback();
    return { ...whole, stops: whole.stops.map((stop) => ({ ...stop, step: 0 })) };
  }, [target]);
  return (
    <StopStill
      lesson={{
        ...target.lesson,
        steps: [target.demo ? { ...target.step, show: NETWORK_ALONE } : target.step],
      }}
      protocol={target.protocol}
      playback={playback}
      index={index}
      drawn={FIGURE}
      width={width * FIGURE_SHARE}
    />
  );
}
