/** Reports an exception, and offers the states from which the user can go on. */
import { type ReactElement, useEffect, useRef } from 'react';
import { messageOf } from '../../engine/words.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Dialog } from '../../views/ui/Dialog.tsx';
import type { Player } from '../../playback/player/player.ts';

interface FailureDialogProps {
  readonly player: Player;
  readonly error: unknown;
  readonly onClose: () => void;
}

export function FailureDialog({ player, error, onClose }: FailureDialogProps): ReactElement {
  const buttons = useRef<HTMLParagraphElement>(null);
  useEffect(() => buttons.current?.querySelector('button')?.focus(), []);
  const undo = (): void => {
    player.undo();
    onClose();
  };
  return (
    <Dialog title="Something went wrong" onClose={onClose}>
      <p role="alert">
        An internal error has paused this run at its last good state. This is a bug in the program, not a
        simulated fault.
      </p>
      <p>
        <code>{messageOf(error)}</code>
      </p>
      <p ref={buttons} className="dialog-buttons flow">
        <Button variant="primary" onClick={onClose}>
          Show the last good state
        </Button>
        {player.canUndo() && <Button onClick={undo}>Undo the last action</Button>}
      </p>
    </Dialog>
  );
}
