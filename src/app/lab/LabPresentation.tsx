/** The lab on a projector: one large picture under the latest event. */
import { type CSSProperties, type ReactElement, type ReactNode, useEffect, useRef } from 'react';
import type { Player } from '../../player/player.ts';
import { useSize } from '../../views/size.ts';
import { present, watchFullscreen } from '../shell/presenting.ts';
import { useShortcuts } from '../shell/keyboard.ts';
import { TEXT_THROTTLE_MS, usePlayer, useStory } from '../workbench/hooks.ts';
import { magnificationOf } from '../workbench/magnification.ts';
import { missingQuorum } from './stall.ts';
import { useHappenings } from './useHappenings.ts';
import './lab-presentation.css';

interface LabPresentationProps {
  readonly player: Player;
  readonly start: number;
  /** The sentence until something happens. */
  readonly title: string;
  /** Esc closes a menu before it ends the presentation. */
  readonly hasMenu: boolean;
  /** The figure, the playback bar and the menu. */
  readonly children: ReactNode;
}

/** During playback single events pass too quickly to be read, so the sentence is the latest key event. */
function Sentence({
  player,
  start,
  title,
}: Omit<LabPresentationProps, 'children' | 'hasMenu'>): ReactElement {
  const { happenings, current } = useHappenings(player, start);
  const { playing, moment } = usePlayer(player, TEXT_THROTTLE_MS);
  const story = useStory(player, TEXT_THROTTLE_MS);
  const latest = happenings[current];
  const isStepping = !playing && moment.index > (latest?.index ?? start);
  const violation = moment.broken.at(-1);
  const name = violation && (player.protocol.properties[violation.property]?.name ?? violation.property);
  return (
    <header className="lab-sentence">
      <h1>{latest?.text ?? title}</h1>
      <p>
        {name && <b>{name} is violated. </b>}
        {isStepping ? story?.happened : missingQuorum(player.protocol, moment.world)}
      </p>
    </header>
  );
}

export function LabPresentation({ hasMenu, children, ...sentence }: LabPresentationProps): ReactElement {
  const root = useRef<HTMLElement>(null);
  const size = useSize(root);
  useEffect(watchFullscreen, []);
  useEffect(() => root.current?.focus(), []);
  useShortcuts(
    [
      {
        keys: ['Esc'],
        does: 'Leave the presentation',
        always: true,
        when: () => !hasMenu && !document.querySelector('dialog[open]'),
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
      style={{ '--magnified': magnificationOf(size) } as CSSProperties}
      tabIndex={-1}
    >
      <Sentence {...sentence} />
      {children}
    </main>
  );
}
