/** A message in flight, drawn as a runner, or as a scroll alone. */
import { type CSSProperties, type ReactElement, useMemo, useRef } from 'react';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import type { PartMove } from '../../shared/arrows/arrangement.ts';
import { hueStyle } from '../../shared/drawing/epoch.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { useVirtualAnimation } from '../../shared/motion/motion.ts';
import { memoByShape } from '../../shared/drawing/memo.ts';
import { coatOf } from './coat.ts';
import type { MessengerShape } from './messenger-shape.ts';
import { ink } from './ink.ts';

interface Props {
  readonly flight: MessengerShape;
  /** Where it makes way to while the figure is paused. */
  readonly move: PartMove | undefined;
  readonly playhead: Playhead;
  readonly selected: boolean;
  readonly isInvited: boolean;
  /** Whether Tab reaches it: only while nothing moves. */
  readonly isTabStop: boolean;
  readonly onPress: (id: number) => void;
  readonly onDrop: (id: number) => void;
}

/** Evenly spaced keyframes. A lost message fades over the last fifth. */
export function keyframesOn(path: readonly Point[], lost: boolean): readonly Keyframe[] {
  return path.map(({ x, y }, i) => {
    const gone = path.length > 1 ? i / (path.length - 1) : 1;
    return {
      transform: `translate3d(${x.toFixed(1)}px, ${y.toFixed(1)}px, 0)`,
      ...(lost && { opacity: gone <= 0.8 ? 1 : Math.max(0, 1 - (gone - 0.8) / 0.2) }),
    };
  });
}

/** A sheet of paper rolled at both ends; a torn one has lost its right end. */
function sheet(
  width: number,
  height: number,
  torn: boolean,
): { readonly paper: string; readonly rolls: string } {
  const [w, h] = [width - 1.5, height - 1.5];
  const left = `M5 1.5`;
  const rollLeft = `M5 1.5C.4 1.5.4 ${h} 5 ${h}`;
  if (!torn)
    return {
      paper: `${left}H${w - 4}V${h}H5Z`,
      rolls: `${rollLeft}C8.4 ${h} 8.4 1.5 5 1.5M${w - 4} 1.5C${w + 0.6} 1.5 ${w + 0.6} ${h} ${w - 4} ${h}C${w - 7.4} ${h} ${w - 7.4} 1.5 ${w - 4} 1.5`,
    };
  const teeth = Math.max(4, Math.round(height / 5));
  const edge = Array.from({ length: teeth }, (_, i) => {
    const y = 1.5 + ((i + 1) / teeth) * (h - 1.5);
    return `L${(w - (i % 2 === 0 ? 5.5 : 0.5)).toFixed(1)} ${y.toFixed(1)}`;
  }).join('');
  return { paper: `${left}H${w - 1}${edge}L5 ${h}Z`, rolls: `${rollLeft}C8.4 ${h} 8.4 1.5 5 1.5` };
}

function SignatureRow({ signatures }: Pick<MessengerShape, 'signatures'>): ReactElement | null {
  if (signatures.length === 0) return null;
  return (
    <span className="camp-signatures">
      {signatures.map(({ signer, isValid }, i) => (
        <svg
          key={i}
          width="15"
          height="15"
          viewBox="-8 -8 16 16"
          className={isValid ? 'camp-signature' : 'camp-signature camp-signature-bad'}
          style={{ '--coat': coatOf(signer) } as CSSProperties}
        >
          <path
            className="camp-wax"
            {...ink.wax}
            d="M0-7.4Q3-6.6 4.4-5.4 7-4 7-1.6 8 1 6.4 3.4 6 6.6 2.6 6.6 0 8-2.6 6.6-6 6.6-6.4 3.4-8 1-7-1.6-7-4-4.4-5.4-3-6.6 0-7.4Z"
          />
          {isValid ? (
            <circle {...ink.stamp} r="3.6" />
          ) : (
            <path {...ink.crack} d="M1.5-8-1.5-3.5 2.5-.5-2 3 .5 8" />
          )}
        </svg>
      ))}
    </span>
  );
}

/** The messenger itself: a head over the scroll, legs under it. */
function Runner({ leftward }: Pick<MessengerShape, 'leftward'>): ReactElement {
  return (
    <>
      <svg className="camp-runner-head" width="22" height="18" viewBox="-11 -17 22 18" aria-hidden="true">
        <g transform={leftward ? 'scale(-1 1)' : undefined}>
          <path {...ink.feather} d="M-3-12C-9-14-10-9-10.5-6-7-8-4-8-2-9Z" />
          <circle {...ink.runnerSkin} cx="1" cy="-6" r="5.6" />
          <path {...ink.cap} d="M-5-7C-6-15 6-16 7-9L9.5-8.4-5-7Z" />
          <circle {...ink.eye} cx="3.6" cy="-5.6" r="1" />
        </g>
      </svg>
      <svg className="camp-runner-legs" width="30" height="18" viewBox="-15 -1 30 18" aria-hidden="true">
        <g transform={leftward ? 'scale(-1 1)' : undefined}>
          <path className="camp-leg camp-leg-far" {...ink.leg} {...ink.legFar} d="M0-1 3 6-3 11l3.6 1.6" />
          <path className="camp-leg" {...ink.leg} d="M0-1 4 7 2 14h4.6" />
        </g>
      </svg>
    </>
  );
}

function Scroll({ flight }: { readonly flight: MessengerShape }): ReactElement {
  const { size, original, text, route, signatures } = flight;
  const { paper, rolls } = sheet(size.width, size.height, original !== '');
  return (
    <>
      <svg className="camp-sheet" width={size.width} height={size.height} aria-hidden="true">
        <path d={paper} />
        <path className="camp-rolls" d={rolls} />
      </svg>
      <span translate="no" className="camp-word">
        {text}
      </span>
      {(route !== '' || original !== '') && (
        <span className="camp-small detail">
          {route}
          {original !== '' && <s>{original}</s>}
        </span>
      )}
      <SignatureRow signatures={signatures} />
    </>
  );
}

function MessengerView({
  flight,
  move,
  playhead,
  selected,
  isInvited,
  isTabStop,
  onPress,
  onDrop,
}: Props): ReactElement {
  const layer = useRef<HTMLDivElement>(null);
  const wayKey = JSON.stringify(flight.path);
  const keyframes = useMemo(
    () => keyframesOn(JSON.parse(wayKey) as Point[], flight.lost),
    [wayKey, flight.lost],
  );
  const place = useVirtualAnimation(layer, keyframes, flight.sentAt, flight.endsAt, playhead);
  const { level, size } = flight;
  const names = ['camp-flight'];
  if (flight.lost) names.push('camp-lost');
  if (selected) names.push('camp-selected');
  const style = {
    ...place,
    ...move,
    ...hueStyle(flight.hue),
    '--coat': coatOf(flight.sender),
    '--half': `${size.height / 2}px`,
  } as CSSProperties;
  return (
    <div ref={layer} className={names.join(' ')} style={style}>
      {level === 'runner' && <Runner leftward={flight.leftward} />}
      <button
        type="button"
        className="camp-message"
        data-message={flight.id}
        data-invited={isInvited || undefined}
        aria-label={flight.says}
        aria-pressed={selected}
        aria-keyshortcuts="Delete"
        tabIndex={isTabStop ? 0 : -1}
        style={size}
        onClick={() => {
          onPress(flight.id);
        }}
        onKeyDown={(event) => {
          if (event.key === 'Delete') onDrop(flight.id);
        }}
      >
        <Scroll flight={flight} />
      </button>
    </div>
  );
}

/** A messenger; rerenders only when its shape or its selection changes, never because time passes. */
export const Messenger = memoByShape(MessengerView, 'flight', 'move');
