/** A message in flight, as a speech bubble. */
import { type ReactElement, useMemo, useRef } from 'react';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { hueStyle } from '../../shared/drawing/epoch.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { useVirtualAnimation } from '../../shared/motion/motion.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import type { SpeechBubbleShape } from './scene.ts';

interface Props {
  readonly words: SpeechBubbleShape;
  readonly playhead: Playhead;
  readonly selected: boolean;
  /** Whether Tab reaches it: only while nothing moves. */
  readonly isTabStop: boolean;
  readonly onPress: (id: number) => void;
  readonly onDrop: (id: number) => void;
}

function SpeechBubbleView({ words, playhead, selected, isTabStop, onPress, onDrop }: Props): ReactElement {
  const layer = useRef<HTMLDivElement>(null);
  const { id, text, hue, says, lost, path, sentAt, endsAt } = words;
  const wayKey = JSON.stringify(path);
  const keyframes = useMemo(
    () =>
      (JSON.parse(wayKey) as Point[]).map(({ x, y }, i) => ({
        transform: `translate3d(${x.toFixed(1)}px, ${y.toFixed(1)}px, 0)`,
        ...(lost && { opacity: 1 - i }),
      })),
    [wayKey, lost],
  );
  const place = useVirtualAnimation(layer, keyframes, sentAt, endsAt, playhead);
  return (
    <div ref={layer} className="ticket-office-words" style={{ ...hueStyle(hue), ...place }}>
      <button
        type="button"
        data-message={id}
        aria-label={says}
        aria-pressed={selected}
        aria-keyshortcuts="Delete"
        tabIndex={isTabStop ? 0 : -1}
        onClick={() => onPress(id)}
        onKeyDown={(event) => {
          if (event.key === 'Delete') onDrop(id);
        }}
      >
        {text}
      </button>
    </div>
  );
}

/** Rerenders only when its shape or its selection changes, never because time passes. */
export const SpeechBubble = memoByShape(SpeechBubbleView, 'words');
