/** The room's controls in a dialog. */
import { type ReactElement, useEffect, useRef } from 'react';
import { VotingDialog } from '../../parts/presentation/VotingDialog.tsx';
import { useShortcuts } from '../../shell/keyboard.ts';
import { ClassControls } from './ClassControls.tsx';
import type { ClassProps } from './usePoll.ts';

interface ClassDialogProps extends ClassProps {
  readonly onClose: () => void;
  readonly onToggleResults: () => void;
}

export function ClassDialog({ onClose, onToggleResults, ...props }: ClassDialogProps): ReactElement {
  const controls = useRef<HTMLDivElement>(null);
  // The dialog itself focuses Close, so Enter would dismiss it.
  useEffect(() => controls.current?.querySelector<HTMLElement>('input, button')?.focus(), []);
  useShortcuts([{ keys: ['I'], always: true, run: onToggleResults }], true);
  return (
    <VotingDialog onClose={onClose}>
      <div ref={controls}>
        <ClassControls {...props} onDone={onClose} />
      </div>
    </VotingDialog>
  );
}
