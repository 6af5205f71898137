/** The sequence diagram: a lifeline per node and an arrow per message, in causal order under the names of phases. */
import { type KeyboardEvent, type PointerEvent, type ReactElement, useMemo, useRef, useState } from 'react';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { NodeId } from '../../../../engine/world.ts';
import type { Branch } from '../../../../simulator/timeline/timeline.ts';
import { hueStyle } from '../../../shared/drawing/epoch.ts';
import { pointIn } from '../../../shared/drawing/geometry.ts';
import type { Marks } from '../../../shared/subject/marks.ts';
import { usePausedTime } from '../../../shared/motion/motion.ts';
import { type NetworkProps, useNetworkInput } from '../../../shared/input/network-input.ts';
import { type Size, useSize } from '../../../shared/drawing/size.ts';
import { NodeToken, tokenEmphasis } from '../../../shared/node/NodeToken.tsx';
import { tokenBox } from '../../../shared/node/token.ts';
import { type PartitionInput, RowPartition } from '../../../shared/partition/RowPartition.tsx';
import { hasCuts } from '../events.ts';
import { Settled } from '../../../ui/Settled.tsx';
import { describeSequence } from './description.ts';
import { Drawing } from './Drawing.tsx';
import { FlyingArrow } from './FlyingArrow.tsx';
import { INDENT, NOTHING_HELD } from './holdings.ts';
import { labelsOf } from './labels.ts';
import { EDGE, NODE_GAP } from './frame.ts';
import { HoldingView } from './HoldingView.tsx';
import { PADDING } from './notes.ts';
import { arrowNear, weightOf } from './paths.ts';
import { resting } from './rest.ts';
import { type SequenceOptions, type SequenceDisplay, sequenceDisplay } from './display.ts';
import { useSlide } from './slide.ts';
import { TravelingCell } from '../../../shared/value/TravelingCell.tsx';
import { carriedValues } from './carried-values.ts';
import './view.css';

export interface SequenceViewProps
  extends
    PartitionInput,
    Pick<NetworkProps, 'moment' | 'playhead' | 'selection' | 'onSelect' | 'onAct' | 'pickable'> {
  readonly protocol: Protocol;
  readonly branch: Branch;
  readonly marks: Pick<
    Marks,
    'nodes' | 'step' | 'stop' | 'subject' | 'hidesHints' | 'invited' | 'origin' | 'explainedNodes'
  >;
  /** Draws these lifelines of the step alone. */
  readonly excerpt?: readonly NodeId[] | undefined;
  readonly duration?: SequenceOptions['duration'];
  readonly period?: SequenceOptions['period'];
  readonly viewpoint?: NodeId | undefined;
}

/** How near to an arrow the pointer must be, in px. */
const REACH = { mouse: 7, touch: 14 };
const HEAL_HEIGHT = 24;
const WALK: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Fills its container. */
export function SequenceView(props: SequenceViewProps): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  return (
    <div ref={root} className="sequence" role="group" aria-label="Sequence diagram">
      {size && size.width > 0 && size.height > 0 && <Diagram {...props} size={size} />}
    </div>
  );
}

const Phases = ({ display }: { readonly display: SequenceDisplay }): ReactElement => (
  <ol className="visually-hidden" aria-label="Phases">
    {describeSequence(display).map((sentence, i) => (
      <li key={display.bands[i]?.key ?? i}>{sentence}</li>
    ))}
  </ol>
);

function Diagram(props: SequenceViewProps & { readonly size: Size }): ReactElement {
  const {
    protocol,
    branch,
    moment,
    playhead,
    selection,
    pickable,
    viewpoint,
    excerpt,
    duration,
    period,
    size,
  } = props;
  const { step, stop, subject, origin, explainedNodes, invited, hidesHints = false } = props.marks;
  const options = pickable?.nodes;
  const required = useMemo(
    () => [options ?? [], invited?.nodes ?? [], ...(invited?.groups ?? [])].flat(),
    [options, invited],
  );
  const { index } = moment;
  const root = useRef<HTMLDivElement>(null);
  const sheet = useRef<HTMLDivElement>(null);
  const display = useMemo(
    () =>
      sequenceDisplay({
        protocol,
        branch,
        index,
        size,
        viewpoint,
        hidesHints,
        subject,
        origin,
        explainedNodes,
        required,
        excerpt,
        duration,
        period,
        ...(step && { step }),
        ...(stop && { stop }),
      }),
    [
      protocol,
      branch,
      index,
      size,
      viewpoint,
      step,
      stop,
      subject,
      origin,
      explainedNodes,
      required,
      excerpt,
      duration,
      period,
      hidesHints,
    ],
  );
  const { frame, lifelines, bands, arrows } = display;
  const { left, right, top, header, gap, ys, fontSize, lineHeight } = frame;
  const pausedAt = usePausedTime(playhead);
  const isPlaying = pausedAt === undefined;
  const labels = useMemo(() => labelsOf(display), [display]);
  const ids = lifelines.map(({ id }) => id);
  const input = useNetworkInput(root, ids, props);
  useSlide(sheet, bands, isPlaying);

  const [pointedId, setPointedId] = useState<number>();
  const selectedId = selection?.kind === 'message' ? selection.id : undefined;
  const pointed = arrows.find(({ id }) => id === (pointedId ?? selectedId));
  const ended = arrows.filter(({ state }) => state !== 'in flight');
  const position = ended.findIndex(({ id }) => id === pointedId);
  const point = (event: PointerEvent<HTMLElement>): void => {
    const at = pointIn(event.currentTarget, event);
    setPointedId(arrowNear(arrows, at, event.pointerType === 'touch' ? REACH.touch : REACH.mouse)?.id);
  };
  const walk = (event: KeyboardEvent): void => {
    const by = WALK[event.key];
    const next = event.key === 'Home' ? 0 : event.key === 'End' ? -1 : by && (position + by) % ended.length;
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    setPointedId(ended.at(next)?.id);
  };
  const weight = weightOf(display);
  const carried = isPlaying ? carriedValues(display, protocol.viewModel.firstEpoch) : [];
  const shownLabels = pointed
    ? labelsOf(display, pointed)
    : labels.filter(({ id }) => carried.every(({ message }) => message.id !== id));
  const notes = shownLabels.filter(({ ink }) => !ink);
  const covered = new Set(
    notes.filter(({ x, width }) => left + x + width > right + INDENT / 2).map(({ id }) => id),
  );

  return (
    <>
      <div ref={root} className="sequence-inside" style={{ fontSize, lineHeight: `${lineHeight}px` }}>
        {lifelines.map(({ id, y, token, says }) => {
          const box = tokenBox(id, gap);
          const width = Math.min(box.width, left - NODE_GAP - box.indent);
          return (
            <NodeToken
              key={id}
              token={{ ...token, says }}
              box={{ ...box, width }}
              place={{ left: left - NODE_GAP - width, top: y - box.height / 2 }}
              {...tokenEmphasis(id, props.marks, props)}
              isTabStop={input.stop === id}
              onPress={input.press}
              onWalk={input.walk}
            />
          );
        })}
        <RowPartition
          {...{ root, ids }}
          world={moment.world}
          edges={[ys[0]! - gap / 2, ...ys.map((y) => y + gap / 2)]}
          span={[EDGE, right]}
          healAt={
            viewpoint === undefined && hasCuts(moment.world)
              ? { left: EDGE, top, height: HEAL_HEIGHT }
              : undefined
          }
          onPartition={props.onPartition}
          onHeal={props.onHeal}
        />
        {lifelines.map((lifeline) => (
          <HoldingView
            key={lifeline.id}
            lifeline={covered.has(lifeline.id) ? { ...lifeline, holding: NOTHING_HELD } : lifeline}
            frame={frame}
          />
        ))}
        <div className="sequence-window" style={{ left, width: right - left }}>
          <div ref={sheet} className="sequence-sheet">
            <Drawing display={display} weight={weight} pointed={pointed} />
            {ended.length > 0 && (
              <div
                className="sequence-history"
                role="slider"
                tabIndex={0}
                aria-label="Earlier messages"
                aria-valuemin={1}
                aria-valuemax={ended.length}
                aria-valuenow={position < 0 ? ended.length : position + 1}
                aria-valuetext={ended.at(position)!.says}
                onKeyDown={walk}
                onFocus={({ currentTarget }) =>
                  currentTarget.matches(':focus-visible') && setPointedId(ended.at(-1)!.id)
                }
                onBlur={() => setPointedId(undefined)}
                // A click must not take the arrow keys away from the lesson.
                onMouseDown={(event) => event.preventDefault()}
                onPointerDown={point}
                onPointerMove={point}
                onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setPointedId(undefined)}
              />
            )}
            {bands.map(({ key, kind, lines, x, width, shift, isCurrent }) => (
              <div
                translate="no"
                key={key}
                className="sequence-title"
                style={{ left: x + shift.x, top: top + shift.y, width, height: header - top }}
                data-kind={kind}
                data-current={isCurrent ? '' : undefined}
                aria-hidden="true"
              >
                {lines.map((line) => (
                  <span key={line}>{line}</span>
                ))}
              </div>
            ))}
            {display.preferences.map(({ node, round, text, hue, x, y }) => (
              <span
                translate="no"
                key={`${node} ${round}`}
                className="sequence-chip sequence-preference"
                style={{ ...hueStyle(hue), left: x, top: y }}
                aria-hidden="true"
              >
                {text}
              </span>
            ))}
            {display.bars.map(({ left: x, y, text, hue, isLabelBelow, labelLeft }, i) => (
              <span
                key={i}
                className="sequence-bar-label"
                style={{
                  left: isLabelBelow ? labelLeft : x + 0.8 * fontSize,
                  top: isLabelBelow ? y + lineHeight / 2 + PADDING : y - lineHeight / 2,
                  color: hue.ink,
                  background: isLabelBelow ? undefined : hue.tint,
                }}
                aria-hidden="true"
              >
                {text}
              </span>
            ))}
            {(display.bars.length > 0 || period) && (
              <span
                className="sequence-title"
                style={{ right: fontSize, top: header - lineHeight }}
                aria-hidden="true"
              >
                time →
              </span>
            )}
            {arrows.map(
              (arrow) =>
                arrow.state === 'in flight' && (
                  <FlyingArrow
                    key={arrow.id}
                    arrow={isPlaying ? arrow : resting(arrow, pausedAt, labels, lineHeight)}
                    weight={weight}
                    playhead={playhead}
                    isSelected={arrow.id === selectedId}
                    isPointed={arrow.id === pointedId}
                    isInvited={invited?.messages.includes(arrow.id) === true}
                    isStill={!isPlaying}
                    onPress={input.pressMessage}
                    onDrop={input.dropMessage}
                    onPoint={setPointedId}
                  />
                ),
            )}
            {carried.map((value) => (
              <TravelingCell key={value.message.id} {...value} playhead={playhead} />
            ))}
            {shownLabels
              .filter(({ ink }) => ink)
              .map(({ id, text, ink, x, y, width }) => (
                <span
                  translate="no"
                  key={id}
                  className={text.startsWith('✓') ? 'sequence-label sequence-yes' : 'sequence-label'}
                  style={{ left: x, top: y, width, color: ink }}
                  aria-hidden="true"
                >
                  {text}
                </span>
              ))}
          </div>
        </div>
        {notes.map(({ id, text, x, y, width }) => (
          <span
            key={id}
            className="sequence-label sequence-note"
            style={{ left: left + x, top: y, width }}
            aria-hidden="true"
          >
            {text}
          </span>
        ))}
        {display.heldTitle !== '' && (
          <div
            className="sequence-title sequence-held-title"
            style={{ left: right + INDENT, top, height: header - top }}
            aria-hidden="true"
          >
            <span>{display.heldTitle}</span>
          </div>
        )}
      </div>
      {!isPlaying && (
        <Settled>
          <Phases display={display} />
        </Settled>
      )}
    </>
  );
}
