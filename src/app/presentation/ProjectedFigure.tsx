/** A stop's pictures, magnified for the projector. */
import type { ReactElement } from 'react';
import { readTable } from '../../course/lesson/figure/table.ts';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';
import { shownViolations } from '../../engine/view-model.ts';
import type { Player } from '../../playback/player/player.ts';
import { shownBeside } from '../../playback/player/shown-beside.ts';
import type { Selection } from '../../views/shared/input/selection.ts';
import type { LiveStopView } from '../stop/live-stop-view.ts';
import { Figure } from '../workbench/Figure.tsx';
import { argumentOf, isPair, NETWORK_ALONE, titlesOf } from '../workbench/figure-view.ts';
import { usePlayer } from '../workbench/hooks.ts';
import { TableFigure } from '../workbench/lazy-parts.ts';
import { SpaceTimeDiagram } from '../workbench/SpaceTimeDiagram.tsx';
import { isOffScript } from '../../playback/player/position.ts';

/** How much of the time before the step is shown, in message delays. */
const CONTEXT = 3;

/** The space-time diagram of each run. The audience cannot scroll, so it spans the whole step. */
function ProjectedDiagrams({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement {
  const { stops: allStops, branch } = lessonPlayer.playback;
  const stops = allStops.filter(({ step }) => step === lessonPlayer.currentStop().step);
  const { now, network } = branch.moments[stops[0]!.from]!.world;
  const reset = branch.moments.findLast(
    ({ index, action }) => index <= stops[0]!.from && action?.kind === 'again',
  );
  const from = Math.max(reset?.world.now ?? 0, now - CONTEXT * network.latencyMax);
  const span = (branch.moments[stops.at(-1)!.to]!.world.now - from) * 1.04 + network.latencyMax;
  const { mode, t } = lessonPlayer.player.position();
  const range =
    !isOffScript({ mode }) && t >= from && t <= from + span && span > 0 ? { from, span } : undefined;
  return (
    <>
      {[lessonPlayer.player, lessonPlayer.beside].map(
        (player, i) =>
          player && (
            <div key={i} className="presentation-diagram" data-told inert>
              <SpaceTimeDiagram player={player} range={range} />
            </div>
          ),
      )}
    </>
  );
}

/** Two camps of generals are wide and low, and leave no room for a panel. */
export const hasWidePair = (lessonPlayer: LessonPlayer): boolean =>
  shownBeside(lessonPlayer) !== undefined && lessonPlayer.player.protocol.viewModel.scenery === 'camp';

interface ProjectedFigureProps {
  readonly lessonPlayer: LessonPlayer;
  readonly view: LiveStopView;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
}

export function ProjectedFigure(props: ProjectedFigureProps): ReactElement {
  const { lessonPlayer, view, selection, onSelect } = props;
  const { player, beside, focus = 'network' } = view;
  const { moment, playing } = usePlayer(player);
  const other = usePlayer(beside ?? player).moment;
  const isWide = hasWidePair(lessonPlayer);
  // A table of words takes half of the width. Only one network fits into the other half.
  const isAlone =
    beside !== undefined ||
    player.protocol.viewModel.scenery === 'valency' ||
    focus !== 'network' ||
    argumentOf(view) !== undefined;
  // By itself it would hide the run that is being explained.
  const table = view.table && !(isAlone && view.marks.origin) ? readTable(view.table.lines) : undefined;
  const isTableAlone = table && isAlone;
  // There is room for one panel or for the timeline, whichever the step names first.
  const hasDiagram =
    !isWide &&
    !table &&
    !argumentOf(view) &&
    focus === 'network' &&
    view.show.find((panel) => panel !== 'network') === 'space-time';
  const hasWaitingMessages = view.challenge !== undefined && !view.marks.subject?.isNamed;
  // At half width a list of properties would displace the figure, and the banner names the violated one.
  const show =
    isWide || hasDiagram || table || hasWaitingMessages
      ? NETWORK_ALONE
      : view.show.map((panel) => (beside && panel === 'properties' ? 'network' : panel));
  const violationsOf = (side: Player, { broken }: typeof moment): typeof broken =>
    shownViolations(side.protocol.viewModel, broken);
  const withViolation = (side: Player, title: string): string => {
    const broken =
      isWide &&
      Object.keys(side.protocol.properties).find((id) =>
        violationsOf(side, side.moment()).some(({ property }) => property === id),
      );
    return broken ? `${title}: ${broken} violated` : title;
  };
  const [left, right] = titlesOf(view, { player: beside ?? player });
  const titles = beside && ([withViolation(player, left), withViolation(beside, right)] as const);
  const halves = table
    ? isTableAlone
      ? ''
      : ' presentation-tabled'
    : isPair(view)
      ? ' presentation-two'
      : '';
  return (
    <div
      className="presentation-figure"
      aria-busy={view.isMoving && playing}
      data-left-violated={violationsOf(player, moment).length > 0 || undefined}
      data-right-violated={violationsOf(beside ?? player, other).length > 0 || undefined}
      data-asking={view.hidden.hints || undefined}
    >
      <div className={`presentation-magnified scaled${halves}`}>
        <Figure
          view={{
            ...view,
            show,
            titles,
            ...(isTableAlone && { focus: 'argument', marks: { ...view.marks, argument: table } }),
          }}
          selection={selection}
          onSelect={onSelect}
          isPresented
        />
        {table && !isTableAlone && <TableFigure table={table} firstEpoch={undefined} />}
        {hasDiagram && <ProjectedDiagrams lessonPlayer={lessonPlayer} />}
      </div>
    </div>
  );
}
