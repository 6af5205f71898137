/** The column of messages: their tokens, and an arrow below each one that matters. */
import { type ReactElement, type RefObject, useCallback, useMemo } from 'react';
import type { NodeId } from '../../../../engine/world.ts';
import { sendingOf } from '../../../../simulator/timeline/messages.ts';
import { annotationsOf } from '../../../shared/arrows/annotations.ts';
import { arrowhead } from '../../../shared/arrows/arrow-paths.ts';
import { Messages } from '../../../shared/arrows/Messages.tsx';
import { LANE } from '../../../shared/arrows/token-shape.ts';
import { type PartsOf, useArrangement } from '../../../shared/arrows/useArrangement.ts';
import { pathThrough } from '../../../shared/drawing/geometry.ts';
import { memoByShape } from '../../../shared/drawing/memo.ts';
import { lengthOf, offsetPath, poseAt, subpath } from '../../../shared/drawing/path.ts';
import type { NetworkInput, NetworkProps } from '../../../shared/input/network-input.ts';
import { useSkipping } from '../../../shared/motion/motion.ts';
import { useMarks } from '../../../shared/subject/marks.ts';
import { flightsOf } from '../flights.ts';
import type { ArcFigure } from './arcs.ts';
import type { LogsDisplay } from './display.ts';
import { footprintsOf } from './footprints.ts';
import { invitedTokens, waitingTokens } from './queue.ts';

const IN_QUEUES = { waitingTokens, invitedTokens };

interface Arrow {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly ink: string;
  /** The fraction of its way that the message travels. */
  readonly reach: number;
}

function ArrowsView({
  figure,
  arrows,
}: {
  readonly figure: ArcFigure;
  readonly arrows: readonly Arrow[];
}): ReactElement {
  return (
    <svg className="log-layer log-arrows" aria-hidden="true">
      {arrows.map(({ from, to, ink, reach }) => {
        const lane = offsetPath(figure.pathOf(from, to), LANE);
        const whole = lengthOf(lane);
        const { at, heading } = poseAt(lane, whole);
        return (
          <g key={`${from} ${to}`} color={ink}>
            <path d={pathThrough(subpath(lane, 0, reach * whole - 4))} />
            {reach === 1 && <path d={arrowhead(at, heading, 9)} />}
          </g>
        );
      })}
    </svg>
  );
}

const Arrows = memoByShape(ArrowsView, 'arrows');

interface Props extends NetworkProps, Pick<NetworkInput, 'pressMessage' | 'dropMessage'> {
  readonly root: RefObject<HTMLElement | null>;
  readonly display: LogsDisplay;
  readonly figure: ArcFigure;
}

export function Traffic(props: Props): ReactElement {
  const { root, moment, branch, playhead, selection, display, figure, pressMessage, dropMessage } = props;
  const { layout } = display;
  const marks = useMarks();
  const annotations = useMemo(() => {
    const tokens = flightsOf(
      moment.world,
      figure,
      branch && ((message) => sendingOf(branch, moment.index, message)),
    );
    // The notes have a column of their own.
    return { ...annotationsOf(marks, moment.index, tokens, figure), notes: [] };
  }, [marks, moment, branch, figure]);
  const partsOf = useCallback<PartsOf>(
    (_, time) => (time === undefined ? undefined : footprintsOf(display, marks.tags)),
    [display, marks.tags],
  );
  const { resting, em } = useArrangement(root, partsOf, annotations, props, IN_QUEUES);
  const isSkipping = useSkipping(playhead);
  const onArcs = resting
    ? resting.tokens.flatMap(({ crowd, isWaiting }) => (isWaiting ? [] : crowd))
    : annotations.tokens;
  const arrows = new Map<string, Arrow>();
  for (const { id, from, to, hue, shape, lost, isFaint } of isSkipping ? [] : onArcs) {
    if (shape === 'heartbeat' || annotations.trails.some((trail) => trail.id === id)) continue;
    const message = lost && moment.world.inFlight.find((one) => one.id === id);
    const reach = message ? figure.lossOf(message, figure.pathOf(from, to)) : 1;
    arrows.set(`${from} ${to}`, { from, to, ink: isFaint ? 'var(--line-strong)' : hue.ink, reach });
  }
  return (
    <>
      <Arrows figure={figure} arrows={[...arrows.values()]} />
      <Messages
        {...{ resting, em, annotations, playhead, selection, pressMessage, dropMessage }}
        width={layout.widths.arcs[1]}
        hasArrows
      />
    </>
  );
}
