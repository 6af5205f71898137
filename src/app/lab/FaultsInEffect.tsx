/** Spells out the faults that the figure only marks, and ends each with one click. */
import { type ReactElement, useId, useRef } from 'react';
import type { Action } from '../../engine/action.ts';
import type { Player } from '../../playback/player/player.ts';
import { Button } from '../../views/ui/Button.tsx';
import { finerFaultsIn } from '../workbench/action-menus.ts';
import { TEXT_THROTTLE_MS, usePlayer } from '../workbench/hooks.ts';

export function FaultsInEffect({ player }: { readonly player: Player }): ReactElement | null {
  const heading = useId();
  const section = useRef<HTMLElement>(null);
  const faults = finerFaultsIn(player.protocol, usePlayer(player, TEXT_THROTTLE_MS).moment.world);
  if (faults.length === 0) return null;
  const fix = (remedy: Action, row: number): void => {
    // The button disappears with its fault.
    const buttons = section.current!.querySelectorAll('button');
    const next = buttons[row + 1] ?? buttons[row - 1] ?? section.current!.parentElement?.querySelector('h1');
    next?.focus({ preventScroll: true });
    player.act(remedy);
  };
  return (
    <section ref={section} className="faults-in-effect" aria-labelledby={heading}>
      <h2 id={heading} className="label">
        Less visible faults
      </h2>
      <ul>
        {faults.map(({ says, remedy }, row) => (
          <li key={says}>
            {says}
            <Button size="small" aria-label={`Fix: ${says}`} onClick={() => fix(remedy, row)}>
              Fix
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}
