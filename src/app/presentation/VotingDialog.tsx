/** The dialog that U opens, with a class server or without. */
import type { ReactElement } from 'react';
import { createPortal } from 'react-dom';
import { Dialog, type DialogProps } from '../../views/ui/Dialog.tsx';
import { useShortcuts } from '../shell/keyboard.ts';
import { VOTE_BY_PHONE } from './phone-voting.ts';

export function VotingDialog({ onClose, children }: Pick<DialogProps, 'onClose' | 'children'>): ReactElement {
  // A browser may take Esc to leave full screen, which ends the presentation.
  useShortcuts([{ keys: ['U', 'PageDown', 'PageUp'], always: true, run: onClose }], true);
  return createPortal(
    // React passes a portal's events on to the screen, where a tap would turn the slide.
    <div onPointerUp={(event) => event.stopPropagation()}>
      <Dialog title={VOTE_BY_PHONE} onClose={onClose}>
        {children}
      </Dialog>
    </div>,
    document.body,
  );
}
