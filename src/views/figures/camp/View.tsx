/** The camp: generals around a city, and messengers between them. */
import { type CSSProperties, type ReactElement, useCallback, useMemo, useRef } from 'react';
import { plural } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import { linkAt } from '../../shared/input/link-at.ts';
import { type NetworkProps, useNetworkInput } from '../../shared/input/network-input.ts';
import { usePlaying } from '../../shared/motion/motion.ts';
import { useSize } from '../../shared/drawing/size.ts';
import { annotationsOf } from '../../shared/arrows/annotations.ts';
import { Messages } from '../../shared/arrows/Messages.tsx';
import { Trails } from '../../shared/arrows/Trails.tsx';
import { type PartsOf, useArrangement } from '../../shared/arrows/useArrangement.ts';
import { Partition } from '../../shared/partition/Partition.tsx';
import { boxStyle } from './box.ts';
import { CityArt } from './CityArt.tsx';
import { CampClock } from './Clock.tsx';
import { General } from './General.tsx';
import { estimatedParts } from './estimated-parts.ts';
import { CampBackground } from './Background.tsx';
import { type CampLayout, campLayout } from './layout.ts';
import { Messenger } from './Messenger.tsx';
import { atReceiver, campFigure, levelAt } from './messenger-shape.ts';
import { campDisplay } from './display.ts';
import { useStandingArrows } from './useStandingArrows.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import '../../shared/drawing/faces.css';
import './view.css';

export interface CampViewProps extends NetworkProps {
  /** The viewpoint. Only what this general knows is drawn. */
  readonly viewpoint?: NodeId | undefined;
  /** Uses the projector's layout. */
  readonly isPresented?: boolean | undefined;
}

/** The position of the count of undrawn messengers. */
const restPlace = ({ city, clock }: CampLayout): CSSProperties | undefined =>
  city
    ? { left: city.at.x, top: city.at.y + 4 }
    : clock && { left: (clock.left + clock.right) / 2, top: clock.bottom };

const boundPlace = ({ bound, width }: CampLayout): CSSProperties => ({
  ...boxStyle(bound),
  ...(bound.left > width / 2 && { justifyContent: 'end', textAlign: 'end' }),
});

/** The camp. Fills its container. */
export function CampView(props: CampViewProps): ReactElement {
  const {
    moment,
    viewModel,
    playhead,
    selection,
    quorums,
    onSelect,
    compact,
    pickable,
    viewpoint,
    isPresented,
    isManual,
  } = props;
  const given = useMarks();
  const { world } = moment;
  const { cluster } = world.setup;
  const absentNode = viewModel.absentNode?.(world);
  const ids = useMemo(() => cluster.ids.filter((id) => id !== absentNode), [cluster, absentNode]);
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const playing = usePlaying(playhead);

  const layout = useMemo(
    () =>
      size && size.width > 0 && size.height > 0
        ? campLayout(size.width, size.height, ids, compact === true, isPresented)
        : undefined,
    [size, ids, compact, isPresented],
  );
  const { marks, followed, arrows, labels, follow } = useStandingArrows(root, layout, given, props);
  const selectedMessage = selection?.kind === 'message' ? selection.id : undefined;
  // Only a token can take the author's label, or recede.
  const asTokens = marks.subject?.isNamed === true && marks.subject.messages.some(({ ended }) => !ended);
  const level = asTokens ? 'token' : layout && props.branch && levelAt(props.branch, moment.index, layout);
  const display = useMemo(() => {
    const whole =
      layout &&
      campDisplay(
        world,
        viewModel,
        layout,
        quorums,
        viewpoint,
        selectedMessage,
        moment.history,
        level,
        isManual ? undefined : followed,
      );
    return whole && isManual ? { ...whole, flights: whole.flights.map(atReceiver) } : whole;
  }, [
    world,
    viewModel,
    layout,
    quorums,
    viewpoint,
    selectedMessage,
    moment.history,
    level,
    isManual,
    followed,
  ]);
  const annotations = useMemo(
    () =>
      layout &&
      display &&
      annotationsOf(marks, moment.index, display.tokens, campFigure(viewModel, layout, viewpoint)),
    [marks, moment.index, viewModel, layout, display, viewpoint],
  );
  const hasTrails =
    asTokens || arrows.length > 0 || annotations?.trails.some(({ state }) => state !== 'in flight') === true;

  const { stop, press, walk, pressMessage, dropMessage } = useNetworkInput(root, ids, props);

  const hasCityName = layout?.named === true && display?.more === 0 && !hasTrails;
  const hasBound =
    display?.bound !== undefined && !isPresented && !(display.bound.holds && marks.hidesOtherProperties);
  const hasHeal =
    world.cuts.some(Boolean) &&
    viewpoint === undefined &&
    props.onPartition !== undefined &&
    !props.omitsHeal;
  const partsOf = useCallback<PartsOf>(
    (fonts, time) =>
      layout &&
      display &&
      estimatedParts(layout, display, fonts, time, {
        hasCityName,
        hasBound,
        hasHeal,
        hasMenu: !isPresented,
        compact,
        labels,
      }),
    [layout, display, hasCityName, hasBound, hasHeal, isPresented, compact, labels],
  );
  const { resting, em, moves } = useArrangement(root, partsOf, annotations, props);

  const link = selection?.kind === 'link' ? [selection.from, selection.to] : [];
  const names = ['camp', 'faces'];
  if (playing) names.push('camp-playing');
  if (hasTrails) names.push('camp-annotated');
  if (compact) names.push('camp-close');
  return (
    <div
      ref={root}
      role="group"
      aria-label={`Camp of ${ids.join(', ')}${viewpoint === undefined ? '' : `, as ${viewpoint} sees it`}; ${plural(world.inFlight.length, 'message')} in flight`}
      className={names.join(' ')}
    >
      {display && layout && annotations && (
        <>
          <CampBackground
            width={layout.width}
            height={layout.height}
            roads={display.roads}
            selected={display.roads.find(({ from, to }) => link.includes(from) && link.includes(to))?.key}
          />
          {layout.city && <CityArt city={layout.city} named={hasCityName} />}
          {display.clock && layout.clock && (
            <p className="camp-clock detail hstack" style={boxStyle(layout.clock)}>
              <CampClock clock={display.clock} playhead={playhead} />
            </p>
          )}
          {display.generals.map((general) => (
            <General
              key={general.id}
              general={general}
              detail={layout.detail}
              selected={selection?.kind === 'node' && selection.id === general.id}
              marked={marks.nodes.has(general.id)}
              isInvited={marks.invited?.nodes.includes(general.id) === true}
              pickable={pickable?.nodes.includes(general.id) ?? false}
              tabStop={general.id === stop}
              onPress={press}
              onPoint={follow}
              onNavigate={walk}
            />
          ))}
          {display.flights.map((flight) => (
            <Messenger
              key={flight.id}
              flight={flight}
              move={moves[flight.id]}
              playhead={playhead}
              selected={selection?.kind === 'message' && selection.id === flight.id}
              isInvited={marks.invited?.messages.includes(flight.id) === true}
              isTabStop={!playing}
              onPress={pressMessage}
              onDrop={dropMessage}
            />
          ))}
          {display.bound && hasBound && (
            <p
              className={display.bound.holds ? 'camp-bound' : 'camp-bound camp-bound-broken'}
              style={boundPlace(layout)}
            >
              <span aria-hidden="true">{display.bound.holds ? '✓' : '✕'}</span> {display.bound.says}
            </p>
          )}
          {display.more > 0 && (
            <p className="camp-rest" style={restPlace(layout)}>
              … and {display.more} more
            </p>
          )}
          <Partition
            {...props}
            {...{ root, layout }}
            healStyle={moves.heal}
            isHidden={viewpoint !== undefined}
            onPress={(at) => onSelect(linkAt(display.roads, at))}
          />
          <div className="flights">
            <Trails trails={arrows} labels={labels} tokens={[]} notes={[]} />
          </div>
          <Messages
            {...{ resting, em, playhead, selection, pressMessage, dropMessage }}
            annotations={annotations}
            width={layout.width}
          />
        </>
      )}
    </div>
  );
}
