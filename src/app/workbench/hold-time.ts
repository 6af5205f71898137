/** Keeps the run still while the reader chooses, so that an action applies to what they were looking at. */
import { type PointerEvent, useLayoutEffect } from 'react';
import type { Player } from '../../playback/player/player.ts';

interface HoldTimeProps {
  readonly player: Player;
  /** Closes the menu once the run is told to go on, perhaps by another window or a host. It would otherwise stay frozen. */
  readonly onOvertaken?: () => void;
}

/** Holds time for as long as it is mounted, as in a menu. */
export function HoldTime({ player, onOvertaken }: HoldTimeProps): null {
  useLayoutEffect(() => player.hold(), [player]);
  useLayoutEffect(
    () =>
      player.store.subscribe((now, before) => {
        if (now.transitions === before.transitions || !now.playing) return;
        const isOwnAction = now.version !== before.version && now.mode !== 'animating' && document.hasFocus();
        if (!isOwnAction && now.mode !== 'manual') onOvertaken?.();
      }),
    [player, onOvertaken],
  );
  return null;
}

/** In ms. It bridges the time from the end of a press to the menu that its click opens. */
const UNTIL_MENU = 80;

/** Holds time from a press on a picture until the pointer is released. */
export function holdWhilePressed(player: Player, { button }: PointerEvent): void {
  if (button !== 0 || !player.store.getState().playing) return;
  const release = player.hold();
  const endings = ['pointerup', 'pointercancel', 'contextmenu', 'blur'];
  const end = (): void => {
    for (const type of endings) removeEventListener(type, end, type !== 'blur');
    setTimeout(release, UNTIL_MENU);
  };
  // Only the window's own blur counts, since the press itself moves the focus.
  for (const type of endings) addEventListener(type, end, type !== 'blur');
}
