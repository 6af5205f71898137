/** One run of a `Figure`: the main picture with its narration, and the supporting picture below it. */
import { type CSSProperties, type ReactElement, type ReactNode, useMemo, useState } from 'react';
import type { Action } from '../../../engine/action.ts';
import type { Quorum } from '../../../engine/view-model.ts';
import type { NodeId } from '../../../engine/world.ts';
import { MarksContext, NO_MARKS, useMarks } from '../../../views/shared/subject/marks.ts';
import type { Panel } from '../../../course/lesson/lesson.ts';
import type { Picture } from '../../../course/lesson/picture.ts';
import type { Player } from '../../../playback/player/player.ts';
import { receivedOf } from '../../../views/panels/received/table-cache.ts';
import type { Selection } from '../../../views/shared/input/selection.ts';
import { useFeaturedSpan } from './featured-span.ts';
import { usePlayer, useQuorums } from './hooks.ts';
import {
  ComparedRuns,
  MainPanel,
  PanelMenu,
  PictureSwitch,
  PropertyStatus,
  QuorumOverlap,
  SequenceFigure,
  TableFigure,
  ViewpointMenu,
} from './lazy-figure-parts.ts';
import { usePictureChoice } from './picture-choice.ts';
import { NetworkFigure } from './NetworkFigure.tsx';
import { Sentence } from './Sentence.tsx';
import './figure.css';
import { partitionAction } from './partition.ts';
import { lazyPart } from '../../../views/ui/lazy.tsx';
import { useShownExplanation } from './shown-explanation.ts';
import { isReticent, weakeningNote } from '../../../views/shared/labels/weakening-note.ts';
import type { FigureView } from './figure-view.ts';

const Panels = lazyPart(async () => (await import('./Panels.tsx')).Panels, {
  waiting: <div className="figure-panels" />,
});

const QuorumSystem = lazyPart(
  async () => (await import('../../../views/figures/quorum-system/View.tsx')).QuorumSystemView,
);

/** `view` says what is shown. The rest says how this screen shows it. */
export interface RunFigureProps {
  readonly view: FigureView;
  /** The other run's note on a weakened protocol. This figure leaves as much room, so that both are laid out alike. */
  readonly besideNote?: string | undefined;
  readonly selection?: Selection | undefined;
  readonly onSelect?: ((selection: Selection | undefined) => void) | undefined;
  readonly caption?: string;
  /** Replaces the view's `focus` until the reader chooses. */
  readonly suggested?: Picture | undefined;
  /** Lets the reader choose the pictures. The choice lasts until this value or `focus` changes. */
  readonly switchScope?: string | undefined;
  /** A line below the main picture, which says what can be done with it. */
  readonly hint?: ReactNode;
  /** A heading, where several figures stand side by side. */
  readonly title?: string | undefined;
  /** The accessible name, if another figure has the same heading. */
  readonly name?: string | undefined;
  /** Shows the property status beside the heading. */
  readonly showProperties?: boolean | undefined;
  /** Half a page wide. */
  readonly compact?: boolean | undefined;
  /** Hides the narration. */
  readonly quiet?: boolean | undefined;
  /** The page does not show the narration during playback, so it is updated only when that pauses. */
  readonly narratesWhenPaused?: boolean | undefined;
  /** Uses the presentation layout, with fewer labels. */
  readonly isPresented?: boolean | undefined;
  /** Disables cutting and healing links. */
  readonly locksLinks?: boolean | undefined;
}

export const ARGUMENT_HINT = 'To crash a node or to ask why, choose Network above.';

const ignore = (): void => undefined;

/** The nodes that can be chosen as a viewpoint. */
const viewersOf = (player: Player): readonly NodeId[] =>
  player.protocol.viewModel.scenery === 'camp'
    ? (receivedOf(player.protocol.viewModel, player.moment().world)?.rows.map(({ node }) => node) ?? [])
    : [];

/** The evidence of an explanation takes the place of what the lesson points at. */
export function RunFigure(props: RunFigureProps): ReactElement {
  const { view } = props;
  const { player, marks: own = NO_MARKS } = view;
  const evidence = useShownExplanation(player, 'evidence');
  const marks = useMemo(() => (evidence ? { ...own, ...evidence } : own), [own, evidence]);
  // One node's view would hide the traitor that an explanation names.
  const isExplained = useShownExplanation(player, 'announcement') !== undefined;
  return (
    <MarksContext value={marks}>
      <MarkedFigure {...props} view={isExplained ? { ...view, viewpoint: undefined } : view} />
    </MarksContext>
  );
}

function MarkedFigure(props: RunFigureProps): ReactElement {
  const { player, beside, show, focus, viewpoint, pickable } = props.view;
  const { selection, onSelect = ignore, caption = '', title, name = title } = props;
  const { showProperties, compact, quiet, isPresented, locksLinks } = props;
  const { moment, event } = usePlayer(player);
  const marks = useMarks();
  const { argument, subject, hidesQuorums } = marks;
  const formed = useQuorums(player);
  const named = useMemo(
    () =>
      subject?.quorums.map(({ members, label = 'quorum' }): Quorum => ({
        members,
        says: label,
        decides: true,
        tone: 'accent',
      })),
    [subject],
  );
  const quorums =
    named && (named.length > 0 || isReticent(marks) || hidesQuorums) && subject?.at === moment.index
      ? named
      : formed;
  const choice = usePictureChoice(
    useFeaturedSpan(player)?.span.picture ?? focus,
    props.switchScope,
    props.suggested,
  );
  const [chosenPanels, setChosenPanels] = useState<readonly Panel[]>([]);
  const act = (action: Action): void => {
    player.act(action);
  };
  // Pause while a message is selected, so that it does not arrive.
  const select = (next: Selection | undefined): void => {
    if (next?.kind === 'message') player.pause();
    onSelect(next);
  };
  // The user's viewpoint lasts until a step requests a different one.
  const [chosen, setChosen] = useState({ requested: viewpoint, viewpoint });
  if (chosen.requested !== viewpoint) setChosen({ requested: viewpoint, viewpoint });
  const { setup } = moment.world;
  // Expensive, and depends only on the setup.
  const viewers = useMemo(() => setup && viewersOf(player), [player, setup]);
  const through =
    chosen.viewpoint !== undefined && viewers.includes(chosen.viewpoint) ? chosen.viewpoint : undefined;
  const setViewpoint = (next: NodeId | undefined): void =>
    setChosen({ requested: viewpoint, viewpoint: next });
  const quorumSystem = show?.find((panel) => panel.includes(':'));
  const shownArgument = choice.main === 'argument' ? argument : undefined;
  const main = !shownArgument && (quorumSystem || choice.main === 'argument') ? 'network' : choice.main;
  const hint = shownArgument && props.hint ? ARGUMENT_HINT : props.hint;
  const note = weakeningNote(player.protocol, moment.world, marks, shownArgument !== undefined);
  const canSwitch = props.switchScope !== undefined && !quorumSystem;
  const names = ['figure'];
  if (main === 'network' && player.protocol.viewModel.rows?.(moment.world)?.length) names.push('figure-rows');
  if (quorumSystem) names.push('figure-static');
  if (compact) names.push('figure-compact');
  if (isPresented) names.push('figure-presentation');

  const picture = { player, selection, pickable, viewpoint: through, isPresented };
  const panel = { ...picture, main, other: beside, of: name };
  const network = quorumSystem ? (
    <QuorumSystem system={quorumSystem} />
  ) : (
    <NetworkFigure
      moment={moment}
      event={event}
      facts={player.protocol.facts}
      viewModel={player.protocol.viewModel}
      playhead={player.head}
      selection={selection}
      quorums={quorums}
      onSelect={select}
      onAct={act}
      onSeek={(index) => player.seekIndex(index)}
      onPartition={locksLinks ? undefined : (groups) => act(partitionAction(moment.world, groups))}
      pickable={pickable}
      compact={isPresented === true || (compact === true && player.protocol.viewModel.scenery === 'camp')}
      viewpoint={through}
      isPresented={isPresented}
    />
  );
  const viewpointMenu = viewers.length > 0 && (
    <ViewpointMenu viewers={viewers} value={through} onChoose={setViewpoint} />
  );

  return (
    <section
      className={names.join(' ')}
      aria-label={name ?? 'The figure'}
      data-main={main}
      style={{ '--title': JSON.stringify(title) } as CSSProperties}
    >
      {(canSwitch || caption !== '') && (
        <div className="figure-bar">
          {canSwitch && <PictureSwitch player={player} {...choice} />}
          <p className="figure-caption aside">{caption}</p>
          {canSwitch && !shownArgument && viewpointMenu}
          {canSwitch && !show && (
            <PanelMenu player={player} main={main} show={chosenPanels} onChoose={setChosenPanels} />
          )}
        </div>
      )}
      {title !== undefined && (
        <header className="figure-head">
          <h2 className="figure-title">{title}</h2>
          {showProperties && <PropertyStatus player={player} compact={1} />}
        </header>
      )}
      <div
        className="figure-main"
        data-hinted={Boolean(hint) || undefined}
        data-quiet={quiet || isPresented || undefined}
        data-noted={Boolean(note || props.besideNote) || undefined}
      >
        <div
          className="figure-note"
          aria-live="polite"
          data-beside={props.besideNote === '' ? undefined : props.besideNote}
        >
          {note && <p className="figure-weakened">{note}</p>}
        </div>
        {shownArgument?.kind === 'runs' ? (
          <ComparedRuns comparison={shownArgument} />
        ) : shownArgument?.kind === 'table' ? (
          <TableFigure table={shownArgument} firstEpoch={player.protocol.viewModel.firstEpoch} />
        ) : shownArgument ? (
          <QuorumOverlap argument={shownArgument} />
        ) : main === 'network' ? (
          network
        ) : main === 'sequence' ? (
          <SequenceFigure {...picture} onSelect={select} />
        ) : (
          <MainPanel {...panel} onSelect={select} fallback={network} />
        )}
        {!canSwitch && main === 'network' && viewpointMenu}
        <Sentence
          player={player}
          viewpoint={through}
          isHidden={quiet || isPresented}
          waitsForPause={props.narratesWhenPaused}
        />
        {Boolean(hint) && <div className="figure-hint aside">{hint}</div>}
      </div>
      {/* On a projector, the sequence diagram and the tables need all the room. */}
      {(main === 'network' || !isPresented) && (
        <Panels {...panel} onSelect={onSelect} show={show ?? (canSwitch ? chosenPanels : undefined)} />
      )}
    </section>
  );
}
