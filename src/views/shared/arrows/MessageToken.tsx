/** A message in flight, or several: a token that shows what it carries, with an arrowhead toward its receiver. */
import { type ReactElement, type RefObject, useLayoutEffect, useMemo, useRef } from 'react';
import { LANDING_MS, type Playhead } from '../../../simulator/timeline/playhead.ts';
import { hueOfTone, hueStyle, NEUTRAL } from '../drawing/epoch.ts';
import { distance, moved, pathThrough, type Point } from '../drawing/geometry.ts';
import { memoByShape } from '../drawing/memo.ts';
import { lengthOf } from '../drawing/path.ts';
import type { NetworkInput } from '../input/network-input.ts';
import { useVirtualAnimation } from '../motion/motion.ts';
import { arrowhead } from './arrow-paths.ts';
import { HEAD, headingsOf, tipOf, type TokenFace } from './token-face.ts';
import { isCurved, type TokenShape } from './token-shape.ts';
import { Cell } from '../value/Cell.tsx';

interface Props {
  readonly crowd: readonly TokenShape[];
  readonly face: TokenFace;
  /** Where it stands, unless it moves. */
  readonly at: Point | undefined;
  /** How far it moves beside its path. */
  readonly shift: Point | undefined;
  /** The token's direction. Undefined if an arrow below it shows that. */
  readonly heading: Point | undefined;
  /** It moves from the end of its path into its receiver. */
  readonly isLanding: boolean;
  readonly playhead: Playhead;
  /** The messages of the previous render. */
  readonly earlier: RefObject<readonly TokenShape[]>;
  /** Which of its messages is selected. */
  readonly selected: number | undefined;
  /** Whether Tab reaches it: only while it does not move. */
  readonly isTabStop: boolean;
  readonly onPress: NetworkInput['pressMessage'];
  readonly onDrop: NetworkInput['dropMessage'];
}

/** On a curve a token leaves quickly and lingers midway, where it is furthest from the others. */
function offsetsOf(path: readonly Point[]): readonly number[] {
  const [whole, lingering] = [lengthOf(path), isCurved(path) ? 0.1 : 0];
  let gone = 0;
  return path.map((point, i) => {
    gone += distance(point, path[i - 1] ?? point) / whole;
    return i === path.length - 1 ? 1 : gone - lingering * Math.sin(2 * Math.PI * gone);
  });
}

const translation = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

/** A lost message fades over the last fifth, but stays visible while it is in flight. */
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

const NOT_ANIMATED = { current: null };
/** How a token that the reader's move has caused gets to where it waits. */
const ARRIVAL = { duration: 350, easing: 'ease-out' };

function describe({ says, lost, isDelayed, isForged }: TokenShape): string {
  const notes = [lost && 'it will be lost', isDelayed && 'delayed', isForged && 'forged'].filter(Boolean);
  return notes.length > 0 ? `${says} (${notes.join(', ')})` : says;
}

interface BodyProps extends Omit<Props, 'at' | 'shift' | 'heading' | 'playhead' | 'earlier' | 'isLanding'> {
  readonly headings: readonly Point[];
}

function BodyView({ crowd, face, headings, selected, isTabStop, onPress, onDrop }: BodyProps): ReactElement {
  const { id, label, hue, isInvited } = crowd[0]!;
  const { width, height, lines, address, cells, title } = face;
  const isCounted = crowd.length > 1;
  const names = [...new Set(crowd.map((one) => one.label))].join('\n');
  // Custom properties on the layer itself would make each of its moves a full restyle.
  const style = {
    ...hueStyle(crowd.every((one) => one.hue.ink === hue.ink) ? hue : hueOfTone('plain')),
    ...{ width, height, left: -width / 2, top: -height / 2 },
  };
  const center = { x: width / 2, y: height / 2 };
  const arrows = headings.map((heading, i) => {
    const tip = moved(tipOf(i > 0 ? { ...face, isTight: true } : face, center, heading), heading, -1);
    return pathThrough([center, moved(tip, heading, -HEAD / 2)]) + arrowhead(tip, heading, HEAD / 2, 0.55);
  });
  const drawing = (
    <>
      {arrows.length > 0 && (
        <svg className="flight-head" width={width} height={height} aria-hidden="true">
          {arrows.map((d, i) => (
            <path key={i} d={d} />
          ))}
        </svg>
      )}
      {title && (
        <span translate="no" className="flight-title">
          {title.text}
        </span>
      )}
      <span translate="no" className={cells ? 'flight-face with-cells' : 'flight-face'}>
        {(lines[0] !== '' || address) && (
          <span>
            {lines.join('\n')}
            {address && <small>{address}</small>}
          </span>
        )}
        {cells?.map((cell, i) => (
          <Cell key={i} cell={cell} />
        ))}
      </span>
    </>
  );
  if (label === '') return <span style={style}>{drawing}</span>;
  return (
    <button
      type="button"
      style={style}
      data-message={selected ?? id}
      data-invited={isInvited}
      aria-label={(isCounted ? `${crowd.length} messages: ` : '') + crowd.map(describe).join(' ')}
      aria-pressed={selected !== undefined}
      aria-keyshortcuts="Delete"
      tabIndex={isTabStop ? 0 : -1}
      onClick={() => onPress(selected ?? id, isCounted ? crowd.map((one) => one.id) : undefined)}
      onKeyDown={(event) => {
        if (event.key === 'Delete') onDrop(selected ?? id);
      }}
    >
      {drawing}
      {lines.length === 1 && !lines[0]!.includes(names) && (
        <span translate="no" className="flight-tip">
          {names}
        </span>
      )}
    </button>
  );
}

/** A seek moves most tokens without changing them. */
const Body = memoByShape(BodyView, 'crowd', 'face', 'headings');

function MessageTokenView({
  at,
  shift,
  heading,
  playhead,
  earlier,
  isLanding,
  ...props
}: Props): ReactElement {
  const { crowd, face } = props;
  const { id, path, aim, shape, lost, sentAt, endsAt } = crowd[0]!;
  const layer = useRef<HTMLDivElement>(null);
  // Each keyframe costs time, and a token covers the corners that it cuts.
  const way = path.length > 16 ? path.filter((_, i) => i % 2 === 0 || i === path.length - 1) : path;
  const wayKey = at ? '[]' : JSON.stringify(way);
  const keyframes = useMemo(() => keyframesAlong(JSON.parse(wayKey) as Point[], lost), [wayKey, lost]);
  useVirtualAnimation(at ? NOT_ANIMATED : layer, keyframes, sentAt, endsAt, playhead);
  useLayoutEffect(() => {
    if (!at || !playhead.playing || playhead.rate === 0 || earlier.current.some((one) => one.id === id))
      return;
    const start = translation({ x: path[0]!.x - at.x, y: path[0]!.y - at.y });
    layer.current?.animate({ transform: [start, 'none'] }, ARRIVAL);
  });
  const target = isLanding && translation(aim);
  useLayoutEffect(() => {
    if (!target) return undefined;
    const landing = layer.current?.animate({ transform: target }, { duration: LANDING_MS, fill: 'forwards' });
    return () => landing?.cancel();
  }, [target]);

  const names = [
    `flight flight-${crowd.every((one) => one.shape === shape) ? shape : 'request'}`,
    crowd.every((one) => one.lost) && 'flight-lost',
    crowd.every((one) => one.isDelayed) && 'flight-delayed',
    crowd.every((one) => one.isFaint) && 'flight-faint',
    crowd.length > 1 && 'flight-counted',
    face.isSeal && 'flight-seal',
    face.lines[0] === '✓' && !face.cells && !face.address && 'flight-yes',
    at ? 'flight-resting' : (face.cells !== undefined || face.width > 2 * face.height) && 'flight-named',
    !at && face.cells?.some(({ hue }) => hue.ink !== NEUTRAL.ink) && 'flight-carrying',
  ];
  return (
    <div
      ref={layer}
      className={names.filter(Boolean).join(' ')}
      style={at ? { left: at.x, top: at.y } : shift && { translate: `${shift.x}px ${shift.y}px` }}
    >
      <Body
        {...props}
        headings={heading && !crowd[0]!.isDot ? [...headingsOf(crowd, at, heading).values()] : []}
      />
    </div>
  );
}

/** It rerenders only when its shape or its selection changes, never because time passes. */
export const MessageToken = memoByShape(MessageTokenView, 'crowd', 'face', 'at', 'shift', 'heading');
