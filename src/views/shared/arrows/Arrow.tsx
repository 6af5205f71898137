/** A message in flight: an arrow that moves along its link, perhaps with a label. */
import { type CSSProperties, type ReactElement, type Ref, useMemo, useRef } from 'react';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { hueStyle } from '../drawing/epoch.ts';
import { direction, type Point } from '../drawing/geometry.ts';
import { memoByShape } from '../drawing/memo.ts';
import { useVirtualAnimation } from '../motion/motion.ts';
import { messageTarget } from '../input/nearest-message.ts';
import { lengthOf } from '../drawing/path.ts';
import type { ArrowShape } from './arrow-shape.ts';
import type { RestingArrow } from './resting.ts';

interface Props {
  readonly arrow: ArrowShape;
  readonly playhead: Playhead;
  /** Where it stands while the figure is paused. */
  readonly rest: RestingArrow | undefined;
  /** The label's text, and its center once it is placed. Without one, it appears on request. */
  readonly label: { readonly text: string; readonly at?: Point } | undefined;
  /** The side on which a label rides until it is placed: 1 is the arrow's right, -1 its left. */
  readonly side: number;
  readonly selected: boolean;
  /** A click would press it. */
  readonly pointed: boolean;
  /** Whether Tab reaches it: only while nothing moves. */
  readonly isTabStop: boolean;
  readonly onPress: (id: number) => void;
  readonly onDrop: (id: number) => void;
  readonly onPoint: (id: number | undefined) => void;
}

const offsetsOf = (path: readonly Point[]): readonly number[] =>
  path.map((_, i) => (i === path.length - 1 ? 1 : lengthOf(path.slice(0, i + 1)) / lengthOf(path)));

const translation = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;
const rotation = ({ x, y }: Point): string => `rotate(${Math.atan2(y, x).toFixed(3)}rad)`;

/** Keyframes at constant speed. A lost message fades over the last fifth, but stays visible while it is in flight. */
export function keyframesAlong(path: readonly Point[], lost: boolean): readonly Keyframe[] {
  const frames: Keyframe[] = offsetsOf(path).map((offset, i) => ({
    transform: translation(path[i]!),
    offset,
  }));
  if (!lost) return frames;
  const fades: Keyframe[] = [
    { opacity: 1, offset: 0 },
    { opacity: 1, offset: 0.8 },
    { opacity: 0.4, offset: 1 },
  ];
  return [...frames, ...fades].sort((a, b) => (a.offset ?? 0) - (b.offset ?? 0));
}

/** Keyframes that turn an arrow along a bent way. Angles count from the first heading, so that none wraps around. */
function turnsAlong(path: readonly Point[]): readonly Keyframe[] {
  const first = direction(path[0]!, path[1]!);
  return offsetsOf(path).map((offset, i) => {
    const { x, y } = direction(path[i - 1] ?? path[i]!, path[i + 1] ?? path[i]!);
    const turn = { x: x * first.x + y * first.y, y: y * first.x - x * first.y };
    return { transform: `${rotation(first)} ${rotation(turn)}`, offset };
  });
}

const NOT_ANIMATED = { current: null };
const NO_FRAMES: readonly Keyframe[] = [];
const HEIGHT = 14;

/** The arrow points to the right. Its line and its tail tell its kind without color. */
function Drawing({ length, shape, isDelayed, isForged }: ArrowShape): ReactElement {
  const head = Math.min(shape === 'heartbeat' ? 9 : 12, length / 2);
  const neck = length - head;
  const teeth = Math.max(2, Math.round(neck / 4));
  const zigzag = Array.from(
    { length: teeth },
    (_, i) => `L${((i + 0.5) * neck) / teeth} ${i % 2 ? 2.5 : -2.5}`,
  );
  return (
    <svg width={length} height={HEIGHT} viewBox={`0 ${-HEIGHT / 2} ${length} ${HEIGHT}`} aria-hidden="true">
      <path
        className={isForged ? 'arrow-shaft arrow-forged' : 'arrow-shaft'}
        d={`M0 0${isForged ? zigzag.join('') : ''}L${neck} 0`}
      />
      {shape === 'refusal' && <path className="arrow-tail" d="M0-3.5l7 7M0 3.5l7-7" />}
      {shape === 'success' && <circle className="arrow-dot" cx="2.5" r="3" />}
      <path
        className={isDelayed ? 'arrow-head arrow-hollow' : 'arrow-head'}
        d={`M${length - 1} 0L${neck} ${-head * 0.38}v${head * 0.76}z`}
      />
    </svg>
  );
}

interface BodyProps extends Omit<Props, 'playhead' | 'rest' | 'label' | 'pointed'> {
  readonly body: Ref<HTMLSpanElement>;
  readonly heading: Point;
  readonly length: number;
  readonly text: string | undefined;
  /** The `translate` of a label that is placed. */
  readonly translate: string | undefined;
}

function BodyView({
  arrow,
  body,
  heading,
  length,
  text,
  translate,
  side,
  selected,
  isTabStop,
  onPress,
  onPoint,
  onDrop,
}: BodyProps): ReactElement {
  const { id, lost } = arrow;
  // Custom properties on the layer itself would make each of its moves a full restyle.
  const style = {
    ...hueStyle(arrow.hue),
    '--side-x': (-heading.y * side).toFixed(2),
    '--side-y': (heading.x * side).toFixed(2),
  } as CSSProperties;
  const drawing = (
    <span ref={body} className="arrow" data-line style={{ transform: rotation(heading) }}>
      <Drawing {...arrow} length={length} />
    </span>
  );
  const notes = [lost && 'it will be lost', arrow.isDelayed && 'delayed', arrow.isForged && 'forged']
    .filter(Boolean)
    .join(', ');
  return arrow.label === '' ? (
    <span style={style}>{drawing}</span>
  ) : (
    <button
      type="button"
      style={style}
      {...messageTarget(id, onPress, onPoint)}
      aria-label={notes === '' ? arrow.says : `${arrow.says} (${notes})`}
      data-invited={arrow.isInvited}
      aria-pressed={selected}
      aria-keyshortcuts="Delete"
      tabIndex={isTabStop ? 0 : -1}
      onKeyDown={(event) => {
        if (event.key === 'Delete') onDrop(id);
      }}
    >
      {drawing}
      {text !== undefined && (
        <span translate="no" className="arrow-label" data-label style={{ translate }}>
          {text}
        </span>
      )}
      {text !== arrow.label && (
        <span translate="no" className="arrow-label arrow-tip">
          {arrow.label}
        </span>
      )}
    </button>
  );
}

/** A seek moves most arrows without changing them. */
const Body = memoByShape(BodyView, 'arrow', 'heading');

function ArrowView({ playhead, rest, label, pointed, ...props }: Props): ReactElement {
  const { arrow } = props;
  const { lost, sentAt, endsAt } = arrow;
  const layer = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLSpanElement>(null);
  const wayKey = rest ? undefined : JSON.stringify(arrow.path);
  const [moves, turns] = useMemo(() => {
    if (wayKey === undefined) return [NO_FRAMES, NO_FRAMES];
    const path = JSON.parse(wayKey) as Point[];
    return [keyframesAlong(path, lost), turnsAlong(path)];
  }, [wayKey, lost]);
  useVirtualAnimation(rest ? NOT_ANIMATED : layer, moves, sentAt, endsAt, playhead);
  useVirtualAnimation(turns.length > 2 ? body : NOT_ANIMATED, turns, sentAt, endsAt, playhead);

  const names = ['flight', `flight-${arrow.shape}`];
  if (lost) names.push('flight-lost');
  if (props.selected) names.push('flight-selected');
  if (pointed) names.push('flight-pointed');
  if (arrow.recedes) names.push('flight-recedes');
  if (arrow.isInvited) names.push('flight-invited');
  if (rest) names.push('flight-resting');
  return (
    <div ref={layer} className={names.join(' ')} style={rest && { transform: translation(rest.at) }}>
      <Body
        {...props}
        body={body}
        heading={rest?.heading ?? direction(arrow.path[0]!, arrow.path.at(-1)!)}
        length={rest?.length ?? arrow.length}
        text={label?.text}
        translate={
          rest &&
          label?.at &&
          `calc(${(label.at.x - rest.at.x).toFixed(1)}px - 50%) calc(${(label.at.y - rest.at.y).toFixed(1)}px - 50%)`
        }
      />
    </div>
  );
}

/** It rerenders only when its shape or its selection changes, never because time passes. */
export const Arrow = memoByShape(ArrowView, 'arrow', 'rest', 'label');
