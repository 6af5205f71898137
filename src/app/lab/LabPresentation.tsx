/** The lab on a projector: one large picture under the latest event. */
import { type CSSProperties, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import type { Player } from '../../playback/player/player.ts';
import { OverlayScale } from '../../views/ui/TopLayer.tsx';
import { useSize } from '../../views/shared/drawing/size.ts';
import { ProjectedRunSentence } from '../explanation/ProjectedRunSentence.tsx';
import { present, watchFullscreen } from '../shell/presenting.ts';
import { useShortcuts } from '../shell/keyboard.ts';
import { useFeaturedSpan } from '../workbench/featured-span.ts';
import { Figure } from '../workbench/Figure.tsx';
import { PictureSwitch } from '../workbench/lazy-parts.ts';
import { magnificationOf } from '../workbench/magnification.ts';
import { usePictureChoice } from '../workbench/picture-choice.ts';
import { NETWORK_ALONE, usualPictureOf } from '../workbench/figure-view.ts';
import type { RunFigureProps } from '../workbench/RunFigure.tsx';
import './lab-presentation.css';

interface LabPresentationProps {
  readonly player: Player;
  readonly start: number;
  /** The sentence until something happens. */
  readonly title: string;
  readonly figure: Pick<RunFigureProps, 'view' | 'selection' | 'onSelect' | 'onChoose'>;
  /** The menu of what is selected. */
  readonly menu: ReactNode;
  /** The moves of a run by hand. */
  readonly moves: ReactNode;
  /** The playback bar. */
  readonly children: ReactNode;
}

export function LabPresentation({
  figure,
  menu,
  moves,
  children,
  ...sentence
}: LabPresentationProps): ReactElement {
  const root = useRef<HTMLElement>(null);
  const size = useSize(root);
  const magnified = magnificationOf(size);
  const { view, selection } = figure;
  const { player } = view;
  const choice = usePictureChoice(
    useFeaturedSpan(player)?.span.picture ?? view.focus ?? usualPictureOf(view),
    '',
    undefined,
    figure.onChoose,
  );
  useEffect(watchFullscreen, []);
  useEffect(() => root.current?.focus(), []);
  useShortcuts(
    [
      {
        keys: ['Esc'],
        does: 'Leave the presentation',
        always: true,
        // Esc closes a menu or an answer before it ends the presentation.
        when: () => !selection && !player.store.getState().why && !document.querySelector('dialog[open]'),
        run: () => present(false),
      },
    ],
    true,
  );
  return (
    <main
      ref={root}
      id="main"
      className="lab-presentation"
      style={{ '--magnified': magnified } as CSSProperties}
      tabIndex={-1}
    >
      <ProjectedRunSentence {...sentence} />
      <div className="figure-bar">
        <PictureSwitch player={player} {...choice} />
      </div>
      <div className="lab-magnified scaled">
        <Figure {...figure} view={{ player, focus: choice.main, show: NETWORK_ALONE }} isPresented />
      </div>
      {moves}
      {children}
      <OverlayScale value={magnified}>{menu}</OverlayScale>
    </main>
  );
}
