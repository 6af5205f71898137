/** Says whether a safety property is violated, and lists them all on request. */
import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import type { Player } from '../../../playback/player/player.ts';
import { Button } from '../../../views/ui/Button.tsx';

export function ViolationStatus({
  player,
  onOpen,
}: {
  readonly player: Player;
  readonly onOpen: () => void;
}): ReactElement {
  const count = useStore(player.store, () => player.moment().broken.length);
  return (
    <Button
      variant="quiet"
      className={count > 0 ? 'lab-status bad' : 'lab-status'}
      icon={count > 0 ? 'cross' : 'check'}
      aria-haspopup="dialog"
      onClick={onOpen}
    >
      {count === 0 ? 'No safety violation' : count === 1 ? '1 violation' : `${count} violations`}
    </Button>
  );
}
