/** Draws a topic as a line of lesson blocks. Width shows duration and height shows difficulty. */
import type { ReactElement } from 'react';
import type { Level } from '../../course/lesson/lesson.ts';
import type { LessonBlock } from './course-map.ts';
import './topic-line.css';

/** How high a block is, px. */
export const HEIGHT: Readonly<Record<Level, number>> = { beginner: 7, intermediate: 13, advanced: 19 };

/** The tallest block plus the next-lesson marker. */
export const LINE_HEIGHT = HEIGHT.advanced + 10;

/** A block's appearance. `prerequisites` marks prerequisites of the hovered lesson. */
export type LessonStatus = 'done' | 'highlighted' | 'dimmed' | 'open';

export interface TopicLineProps {
  readonly blocks: readonly LessonBlock[];
  /** Pixels per minute. */
  readonly scale: number;
  /** The baseline. */
  readonly y: number;
  /** One of eight colors. */
  readonly color: number;
  readonly statusOf: (lesson: string) => LessonStatus;
  /** The completed fraction of a lesson. */
  readonly progressOf: (lesson: string) => number;
  /** The recommended lesson and the hovered one. */
  readonly next?: string | undefined;
  readonly pointed?: string | undefined;
}

export function TopicLine(props: TopicLineProps): ReactElement {
  const { blocks, scale, y, color, statusOf, progressOf, next, pointed } = props;
  const [first, last] = [blocks[0], blocks.at(-1)];
  return (
    <g className={`topic-line topic-color-${color}`}>
      {first && last && (
        <path className="topic-time" d={`M${first.from * scale - 8} ${y}H${last.to * scale + 8}`} />
      )}
      {blocks.map(({ card: { id, level }, from, to }) => {
        const [x, width, height] = [from * scale, Math.max(2, (to - from) * scale), HEIGHT[level]];
        const part = statusOf(id) === 'done' ? 0 : progressOf(id);
        return (
          <g key={id} className={`topic-block topic-${statusOf(id)}`} data-lesson={id}>
            <rect x={x} y={y - height} width={width} height={height} rx={1.5} />
            {part > 0 && (
              <rect
                className="topic-walked"
                x={x}
                y={y - height}
                width={width * part}
                height={height}
                rx={1.5}
              />
            )}
            {id === pointed && (
              <rect
                className="topic-pointed"
                x={x - 2.5}
                y={y - height - 2.5}
                width={width + 5}
                height={height + 5}
                rx={4}
              />
            )}
            {id === next && (
              <path className="topic-next" d={`M${x + width / 2 - 5} ${y - height - 9}h10l-5 6Z`} />
            )}
          </g>
        );
      })}
    </g>
  );
}
