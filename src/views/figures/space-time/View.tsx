/**
 * The space-time diagram: a row per node and a slanted line per message. The playhead moves without React
 * renders. Clicking, dragging and arrow keys seek.
 */
import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type ReactElement,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import type { Protocol } from '../../../engine/protocol.ts';
import type { Playhead } from '../../../simulator/timeline/playhead.ts';
import { type Branch, nextMessage, tip } from '../../../simulator/timeline/timeline.ts';
import { pointIn } from '../../shared/drawing/geometry.ts';
import { useSize } from '../../shared/drawing/size.ts';
import { spaceTimeFrame } from './frame.ts';
import { useGestures } from './gestures.ts';
import { useGlide } from './glide.ts';
import { StaticLayer } from './StaticLayer.tsx';
import { spaceTimeDisplay } from './display.ts';
import {
  chosenWindow,
  drawnStretch,
  leftAt,
  motionOf,
  nextWindow,
  wholeWindow,
  type Window,
} from './window.ts';
import './view.css';

export interface SpaceTimeViewProps {
  readonly branch: Branch;
  /** The current moment. */
  readonly head: { readonly index: number };
  readonly playhead: Playhead;
  readonly protocol: Protocol;
  /** Go to that virtual time, ms. */
  readonly onSeek: (t: number) => void;
  /** Changes when the branch grows. */
  readonly version: number;
  /** Shows this range of time instead of following the playhead. */
  readonly range?: Pick<Window, 'from' | 'span'> | undefined;
}

/** The width of the nodes' names in px, as in view.css. */
const GUTTER = 46;

/** Where the playhead rests, or NaN while it plays. */
function useRest(playhead: Playhead): number {
  const read = (): number => (playhead.playing ? NaN : playhead.t);
  return useSyncExternalStore((listener) => playhead.onChange(listener), read, read);
}

/** The visible time window and its setter. */
function useWindow(now: Parameters<typeof nextWindow>[1]): readonly [Window, (window: Window) => void] {
  const [window, setWindow] = useState<Window>();
  const next = nextWindow(window, now);
  if (next !== window) setWindow(next);
  return [next, setWindow];
}

/** Fills its container, which is 56 to 140 px high. */
export function SpaceTimeView(props: SpaceTimeViewProps): ReactElement {
  const { branch, head, playhead, protocol, onSeek, version, range } = props;
  const plot = useRef<HTMLDivElement>(null);
  const paper = useRef<HTMLDivElement>(null);
  const needle = useRef<HTMLDivElement>(null);
  const overlay = useRef<SVGGElement>(null);
  const { width = 0, height = 0 } =
    useSize(plot, (picture) => ({ width: picture.width - GUTTER, height: picture.height })) ?? {};
  const moment = branch.moments[head.index] ?? tip(branch);
  const { setup, network, now } = moment.world;
  const end = tip(branch).world.now;
  const rest = useRest(playhead);
  const latency = (network.latencyMin + network.latencyMax) / 2;
  const [own, setWindow] = useWindow({
    rest,
    end,
    width,
    latency,
    phases: protocol.viewModel.phases?.length ?? 0,
  });
  const window = range ? { ...own, ...range, following: false } : own;
  const { from, span, following } = window;

  const frame = useMemo(() => spaceTimeFrame(setup.cluster.ids, height), [setup.cluster.ids, height]);
  const stretch = drawnStretch(window, now);
  const scale = width / span;
  const [batches, setBatches] = useState(0);
  const paused = own.following ? undefined : moment.world;
  const isFixed = range !== undefined;
  const display = useMemo(
    () =>
      width > 0 && version >= 0 && batches >= 0
        ? spaceTimeDisplay({
            branch,
            protocol,
            stretch: { from: stretch.from, to: stretch.to },
            span,
            scale,
            frame,
            present: following ? stretch.to : 0,
            paused,
            isFixed,
          })
        : undefined,
    [
      branch,
      protocol,
      stretch.from,
      stretch.to,
      span,
      scale,
      frame,
      following,
      paused,
      isFixed,
      width,
      version,
      batches,
    ],
  );
  const unfinished = display?.unfinished ?? false;
  useEffect(() => {
    if (!unfinished) return;
    const next = setTimeout(() => {
      setBatches(batches + 1);
    });
    return () => {
      clearTimeout(next);
    };
  }, [unfinished, batches]);
  const far = following ? stretch : { from: from - span, to: from + 2 * span };
  const needleStyle = useGlide(needle, motionOf(window, width, far.from, far.to).head, playhead);
  const paperStyle = useGlide(paper, motionOf(window, width, stretch.from, stretch.to).paper, playhead);

  const left = () => (following ? leftAt(playhead.t, span) : from);
  const edge = Number.isNaN(rest) ? NaN : (left() - stretch.from) * scale;
  const timeAt = (x: number) => Math.min(end, Math.max(0, left() + (x / width) * span));
  useGestures(plot, overlay, {
    from,
    span,
    width,
    height,
    end: Math.max(end * 1.05, span),
    onWindow: (a, b) => {
      setWindow(chosenWindow(window, Math.max(0, a), Math.max(0, a) + (b - a)));
    },
    onMark: (a, b) => {
      setWindow(chosenWindow(window, left() + a * span, left() + b * span));
    },
  });

  const seekBy = (event: KeyboardEvent) => {
    const neighbour = (step: 1 | -1) => {
      const index = nextMessage(branch, moment.index, step);
      return index === undefined ? (step === 1 ? end : 0) : branch.moments[index]!.world.now;
    };
    // Leave PageUp and PageDown to the clicker, even when the slider has focus.
    const there: Readonly<Record<string, () => number>> = {
      ArrowRight: () => neighbour(1),
      ArrowUp: () => neighbour(1),
      ArrowLeft: () => neighbour(-1),
      ArrowDown: () => neighbour(-1),
      Home: () => 0,
      End: () => end,
    };
    const goal = there[event.key];
    if (!goal || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    onSeek(goal());
  };
  const grab = (event: PointerEvent<HTMLElement>) => {
    if (event.button === 0) event.currentTarget.setPointerCapture(event.pointerId);
  };
  const drag = (event: PointerEvent<HTMLElement>) => {
    if (event.currentTarget.hasPointerCapture(event.pointerId))
      onSeek(timeAt(pointIn(plot.current!, event).x));
  };
  const press = (event: MouseEvent<HTMLElement>) => {
    const onKnob = event.target instanceof Element && event.target.closest('.space-time-knob') !== null;
    const at = pointIn(plot.current!, event);
    if (!onKnob && !event.shiftKey) onSeek(timeAt(at.x));
  };

  return (
    <div className="space-time" role="group" aria-label="Space-time diagram">
      <svg className="space-time-names notranslate" height={height} aria-hidden="true">
        {frame.rows.map(
          ({ id, y, named }) =>
            named && (
              <text
                key={id}
                x="100%"
                dx="-10"
                y={y}
                dy="0.35em"
                textAnchor="end"
                className={
                  moment.world.nodes.find((node) => node.id === id)?.up ? '' : 'space-time-name-down'
                }
              >
                {id}
              </text>
            ),
        )}
      </svg>
      {/* Everything a pointer does here the slider below does with keys. */}
      {/* eslint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions */}
      <div
        ref={plot}
        className="space-time-plot"
        onPointerDown={() => {
          setWindow({ ...window, pinned: true });
        }}
        onClick={press}
        onDoubleClick={() => {
          setWindow(wholeWindow(window, end));
        }}
      >
        <div className="space-time-sheet">
          <div ref={paper} className="space-time-layer" style={paperStyle}>
            {display && (
              <StaticLayer
                display={display}
                frame={frame}
                left={edge}
                right={edge + width}
                now={(rest - stretch.from) * scale}
              />
            )}
          </div>
        </div>
        <svg className="space-time-overlay" width={width} height={height} aria-hidden="true">
          <g ref={overlay} />
        </svg>
        <div ref={needle} className="space-time-playhead" style={needleStyle}>
          <span className="space-time-veil" style={{ height: frame.bottom + 5 }} />
          <span className="space-time-line" style={{ height: frame.bottom + 5 }} />
          <div
            className="space-time-knob"
            role="slider"
            tabIndex={0}
            aria-label="Time"
            aria-valuemin={0}
            aria-valuemax={Math.round(end)}
            aria-valuenow={Math.round(now)}
            aria-valuetext={`${Math.round(now)} ms, step ${moment.index} of ${branch.moments.length - 1}`}
            onKeyDown={seekBy}
            onPointerDown={grab}
            onPointerMove={drag}
          />
        </div>
      </div>
    </div>
  );
}
