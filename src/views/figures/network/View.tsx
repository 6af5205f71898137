/** The network figure: nodes in a ring or rows, with links and messages. */
import { type ReactElement, use, useCallback, useMemo, useRef } from 'react';
import { plural } from '../../../engine/words.ts';
import type { ViewModel } from '../../../engine/view-model.ts';
import { nodeOf, type World } from '../../../engine/world.ts';
import { type NetworkProps, useNetworkInput } from '../../shared/input/network-input.ts';
import { linkAt, linksNear } from '../../shared/input/link-at.ts';
import { contentPointIn } from '../../shared/partition/node-places.ts';
import { useMarks } from '../../shared/subject/marks.ts';
import type { Point } from '../../shared/drawing/geometry.ts';
import { useStableCallback } from '../../shared/drawing/memo.ts';
import { useSize } from '../../shared/drawing/size.ts';
import { annotationsOf } from '../../shared/arrows/annotations.ts';
import { Messages } from '../../shared/arrows/Messages.tsx';
import { type PartsOf, useArrangement } from '../../shared/arrows/useArrangement.ts';
import { useLoaded } from '../../shared/drawing/loaded.ts';
import { nodeParts } from './node-parts.ts';
import { networkFigure } from './flight-shape.ts';
import { Background } from './Background.tsx';
import { ClientsApart } from './clients-apart.ts';
import { type RowOfNodes, networkLayout, ringKind } from './layout.ts';
import { NetworkNodes } from './NetworkNodes.tsx';
import { networkDisplay } from './display.ts';
import '../../shared/node/network.css';
import { sendingOf } from '../../../simulator/timeline/messages.ts';
import { useFontSizes } from '../../shared/drawing/font-sizes.ts';
import { usePausedTime } from '../../shared/motion/motion.ts';
import { layoutWithLogs } from './holdings/layout.ts';
import { FigureStrokes } from '../../shared/partition/FigureStrokes.tsx';
import { OverlayLabels } from './OverlayLabels.tsx';
import { gatherings } from './gathering.ts';
import { Losses } from './Losses.tsx';
import { overlayParts } from './overlay-parts.ts';
import { Members } from './Members.tsx';
import { Holdings } from './holdings/Holdings.tsx';
import { rowsLayout } from './rows.ts';
import { smallNetwork } from './small.ts';
import { configurationsOf, memberParts } from './configurations.ts';
import { loadSeals } from './holdings/load-seals.ts';
import { holdingsDisplay } from './holdings/display.ts';

/** The rows of nodes as JSON; undefined for a ring. */
function rowsAsText(world: World, viewModel: ViewModel): string | undefined {
  const rows = viewModel.rows?.(world)?.filter((ids) => ids.length > 0);
  if (!rows || rows.length === 0) return undefined;
  const cards = cardsAsText(world, viewModel).split(' ');
  return JSON.stringify(
    rows.map((ids): RowOfNodes => ({ ids, cards: ids.some((id) => cards.includes(id)) })),
  );
}

/** The nodes that are drawn as cards. */
const cardsAsText = (world: World, viewModel: ViewModel): string =>
  world.nodes
    .filter((node) => viewModel.nodeDisplay(node, world).card)
    .map(({ id }) => id)
    .join(' ');

/** In px. A narrower figure, such as one of two on a phone, has no room for captions. */
const NARROWEST = 300;
/** In px. A compact ring keeps this much free below its nodes to name two quorums. */
const KEY_HEIGHT = 32;
/** In px. Below a row of cards they are named side by side. */
const LABEL_HEIGHT = 20;

/** Fills its container. */
export function NetworkView(props: NetworkProps): ReactElement {
  const { moment, viewModel, playhead, selection, quorums, onSelect, onAct, onPartition, pickable } = props;
  const { branch, facts, hasLogsPanel, isTask, isFreePlay } = props;
  const marks = useMarks();
  const { world } = moment;
  const { cluster } = world.setup;
  const root = useRef<HTMLDivElement>(null);
  const size = useSize(root);
  const compact = props.compact === true || (size !== undefined && size.width < NARROWEST);

  const reached = marks.subject?.at === moment.index ? marks.subject : undefined;
  const namesPair = marks.subject?.quorums.length === 2;
  const isPaired = namesPair && quorums.length === 2 && reached !== undefined;

  // Strings serve as stable memo keys for the layout.
  const rows = rowsAsText(world, viewModel);
  const cards = cardsAsText(world, viewModel);
  const isFlat = size !== undefined && size.width > size.height;
  const strip = !compact || !namesPair ? 0 : rows === undefined ? KEY_HEIGHT : isFlat ? LABEL_HEIGHT : 0;
  const areClientsApart = use(ClientsApart);
  const server = cluster.byKind.get(ringKind(cluster))?.[0];
  // A card already says what its node holds, and a compact figure leaves the logs to their panel.
  const hasLogs =
    rows === undefined &&
    cards === '' &&
    !(compact && hasLogsPanel) &&
    server !== undefined &&
    viewModel.log(nodeOf(world, server)) !== undefined;
  const seals = useLoaded(viewModel.certificates && loadSeals);
  const layLogs = seals?.layoutWithSeals ?? layoutWithLogs;
  // Where the logs do not fit, neither do captions.
  const layRing = compact || hasLogs ? smallNetwork : networkLayout;
  const layout = useMemo(() => {
    if (!size || size.width <= 0 || size.height <= strip) return undefined;
    const withLogs = hasLogs && layLogs(size.width, size.height - strip, cluster, compact, areClientsApart);
    if (withLogs)
      return isFreePlay && withLogs.sealRows ? { ...withLogs, isTornBehindSeals: true } : withLogs;
    return rows === undefined
      ? layRing(size.width, size.height - strip, cluster, cards.split(' '), areClientsApart)
      : rowsLayout(size.width, size.height - strip, JSON.parse(rows) as readonly RowOfNodes[], compact);
  }, [size, strip, cluster, compact, rows, cards, layRing, areClientsApart, hasLogs, layLogs, isFreePlay]);
  const fonts = useFontSizes(root);
  const lazyModel = useLoaded(viewModel.lazy?.load);
  const members = useMemo(
    () =>
      layout && configurationsOf({ ...viewModel, ...lazyModel }.membership?.(world), world, layout, isTask),
    [viewModel, lazyModel, world, layout, isTask],
  );
  const ofSets = useMemo(
    () => layout && members && memberParts(members, layout, fonts),
    [members, layout, fonts],
  );
  const display = useMemo(
    () =>
      layout &&
      networkDisplay(
        world,
        viewModel,
        layout,
        quorums,
        isPaired,
        branch && ((message) => sendingOf(branch, moment.index, message)),
        ofSets?.texts,
      ),
    [world, branch, moment.index, viewModel, layout, quorums, isPaired, ofSets],
  );
  const isPlaying = usePausedTime(playhead) === undefined && !props.isManual;
  const held = useMemo(
    () =>
      layout?.cellSize && display
        ? holdingsDisplay(
            { moment, branch, facts, viewModel },
            layout,
            display.nodeShapes,
            marks,
            fonts.smallest,
            isPlaying,
            seals?.sealsOf,
          )
        : undefined,
    [moment, branch, facts, viewModel, layout, display, marks, fonts, isPlaying, seals],
  );
  const annotations = useMemo(() => {
    if (!layout || !display) return undefined;
    const drawn = annotationsOf(marks, moment.index, display.flights, {
      ...networkFigure(viewModel, layout, display.partitionLines),
      isBroken: ({ from, to }) =>
        display.links.some(
          (link) =>
            link.state.startsWith('cut') && [from, to].every((id) => id === link.from || id === link.to),
        ),
    });
    return held && !hasLogsPanel ? { ...drawn, notes: [...drawn.notes, ...held.notes] } : drawn;
  }, [marks, moment.index, viewModel, layout, display, held, hasLogsPanel]);
  const gathered = useMemo(() => {
    if (!layout || !display?.loops.length) return [];
    const texts = [nodeParts(display.nodeShapes, layout, fonts).texts, held?.footprints, ofSets?.texts];
    return gatherings(
      display.loops,
      layout,
      texts.flatMap((boxes) => boxes ?? []),
    );
  }, [layout, display, fonts, held, ofSets]);
  const canHeal =
    (!props.compact || marks.invited?.heals === true) && onPartition !== undefined && !props.omitsHeal;
  const partsOf = useCallback<PartsOf>(
    (_, time) => {
      if (!layout || !display) return undefined;
      const labels = overlayParts(display, gathered, layout, fonts, canHeal, isPlaying);
      const movable = [...(ofSets && !props.compact ? ofSets.movable : []), ...labels.movable];
      if (time === undefined && movable.length === 0) return undefined;
      const { nodes, texts } = nodeParts(display.nodeShapes, layout, fonts);
      const frame = { width: layout.width, height: layout.height + strip };
      const others = [ofSets?.texts, held?.footprints];
      const dividers = display.partitionLines.map(({ middle }) => middle);
      return {
        ...labels,
        frame,
        nodes,
        texts: [...texts, ...others.flatMap((boxes) => boxes ?? [])],
        movable,
        dividers,
      };
    },
    [layout, strip, display, ofSets, canHeal, props.compact, held, gathered, fonts, isPlaying],
  );
  const { resting, em, moves } = useArrangement(root, partsOf, annotations, props);
  const order = layout ? [...layout.ring, ...layout.aside] : [];

  const lines = (): Parameters<typeof linkAt>[0] =>
    display?.links.map((link) => ({ ...link, line: link.path })) ?? [];
  const pressedAt = useRef<Point>(undefined);
  const { stop, press, walk, pressMessage, dropMessage } = useNetworkInput(root, order, {
    ...props,
    onSelect(pressed) {
      const at = pressedAt.current;
      onSelect(pressed?.kind === 'message' && at ? { ...pressed, covers: linksNear(lines(), at) } : pressed);
    },
  });
  const heal = useCallback(() => {
    onAct({ kind: 'heal' });
  }, [onAct]);

  const pressGround = useStableCallback((at: Point): void => onSelect(linkAt(lines(), at)));

  const selectedLink = selection?.kind === 'link' ? [selection.from, selection.to] : [];
  return (
    <div
      ref={root}
      role="group"
      aria-label={`Network of ${cluster.ids.join(', ')}; ${plural(world.inFlight.length, 'message')} in flight`}
      className={`network${compact ? ' network-compact' : ''}${rows === undefined ? '' : ' network-rows'}${layout?.low ? ' network-low' : ''}`}
      onPointerDownCapture={(event) => (pressedAt.current = contentPointIn(event.currentTarget, event))}
      onKeyDownCapture={() => (pressedAt.current = undefined)}
      data-waiting={(props.isManual && props.moment.world.inFlight.length > 0) || undefined}
    >
      {display && layout && annotations && (
        <>
          <Background
            width={layout.width}
            height={layout.height}
            links={display.links}
            partitionLines={display.partitionLines}
            loops={display.loops}
            selected={
              display.links.find(({ from, to }) => selectedLink.includes(from) && selectedLink.includes(to))
                ?.key
            }
          />
          <FigureStrokes {...{ root, world, onPartition }} figure={layout} onPress={pressGround} />
          <Members display={members} keyPlace={moves.members} layout={layout} />
          <NetworkNodes
            // The author's note says what the node would.
            shapes={display.nodeShapes.map((shape) =>
              annotations.notes.some(({ node }) => node === shape.id) ? { ...shape, thought: '' } : shape,
            )}
            changed={reached?.changed}
            {...{ playhead, selection, pickable, stop, press, walk }}
          />
          {held && <Holdings display={held} playhead={playhead} Seals={seals?.Seals} />}
          <OverlayLabels loops={display.loops} {...{ gathered, moves, layout }} onHeal={heal} />
          {!resting && (
            <Losses
              {...{ branch, moment, playhead }}
              figure={networkFigure(viewModel, layout, display.partitionLines)}
            />
          )}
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
