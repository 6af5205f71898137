/** A stop's pictures, magnified for the projector. */
import type { ReactElement } from 'react';
import type { Panel } from '../../lesson/lesson.ts';
import type { Picture } from '../../lesson/picture.ts';
import type { LessonPlayer } from '../../player/lesson-player.ts';
import { shownViolations } from '../../engine/view-model.ts';
import type { Player } from '../../player/player.ts';
import { shownBeside } from '../../player/shown-beside.ts';
import type { Selection } from '../../views/selection.ts';
import type { LiveStopView } from '../stop/useStopView.ts';
import { NETWORK_ALONE } from '../workbench/Figure.tsx';
import { FigurePair } from '../workbench/FigurePair.tsx';
import { usePlayer } from '../workbench/hooks.ts';
import { ProjectedDiagrams } from './ProjectedDiagrams.tsx';

/** Two camps of generals are wide and low, and leave no room for a panel. */
export const hasWidePair = (lessonPlayer: LessonPlayer): boolean =>
  shownBeside(lessonPlayer) !== undefined && lessonPlayer.player.protocol.viewModel.scenery === 'camp';

interface ProjectedFigureProps {
  readonly lessonPlayer: LessonPlayer;
  readonly view: LiveStopView;
  readonly show: readonly Panel[];
  readonly main: Picture;
  readonly selection: Selection | undefined;
  readonly onSelect: (selection: Selection | undefined) => void;
}

export function ProjectedFigure(props: ProjectedFigureProps): ReactElement {
  const { lessonPlayer, view, main, selection, onSelect } = props;
  const { lesson, player } = lessonPlayer;
  const beside = shownBeside(lessonPlayer);
  const { moment } = usePlayer(player);
  const other = usePlayer(beside ?? player).moment;
  const isWide = hasWidePair(lessonPlayer);
  // There is room for one panel or for the timeline, whichever the step names first.
  const hasDiagram =
    !isWide && main === 'network' && props.show.find((panel) => panel !== 'network') === 'space-time';
  // At half width a list of properties would displace the figure, and the banner names the violated one.
  const show =
    isWide || hasDiagram
      ? NETWORK_ALONE
      : props.show.map((panel) => (beside && panel === 'properties' ? 'network' : panel));
  const violationsOf = (side: Player, { broken }: typeof moment): typeof broken =>
    shownViolations(side.protocol.viewModel, broken);
  const titleOf = (side: Player, i: number): string => {
    const broken =
      isWide &&
      Object.keys(side.protocol.properties).find((id) =>
        violationsOf(side, side.moment()).some(({ property }) => property === id),
      );
    return `${lesson.beside?.titles?.[i] ?? side.protocol.title}${broken ? `: ${broken} violated` : ''}`;
  };
  return (
    <div
      className="presentation-figure"
      aria-busy={view.isMoving}
      data-left-violated={violationsOf(player, moment).length > 0 || undefined}
      data-right-violated={violationsOf(beside ?? player, other).length > 0 || undefined}
      data-asking={view.hidden.hints || undefined}
    >
      <div
        className={`presentation-magnified scaled${beside && main !== 'argument' ? ' presentation-two' : ''}`}
      >
        <FigurePair
          {...{ player, beside, selection, onSelect, show }}
          focus={main}
          pickable={view.pickable}
          titles={beside && [titleOf(player, 0), titleOf(beside, 1)]}
          // Actions on the left run are mirrored, so one menu serves both.
          right={{
            selection: undefined,
            onSelect: (next) => onSelect(next?.kind === 'node' ? next : undefined),
          }}
          caption=""
          viewpoint={view.step.viewpoint}
          isPresented
        />
        {hasDiagram && <ProjectedDiagrams lessonPlayer={lessonPlayer} />}
      </div>
    </div>
  );
}
