/** The room's controls in a dialog. */
import { type ReactElement, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { VotingDialog } from '../../parts/presentation/VotingDialog.tsx';
import { useShortcuts } from '../../shell/keyboard.ts';
import { useTaskState } from '../../parts/stop/task/useTaskState.ts';
import { AttackList } from './attacks/AttackList.tsx';
import { isUnbroken } from './attacks/sent-challenge.ts';
import { useClassAttacks } from './attacks/useClassAttacks.ts';
import { ClassControls } from './ClassControls.tsx';
import { PastVotes } from './PastVotes.tsx';
import { roomStore } from './room.ts';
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
  const { lessonPlayer } = props;
  const { room } = useStore(roomStore);
  const attacks = useClassAttacks(lessonPlayer);
  const { taskState } = useTaskState(lessonPlayer.player);
  // The class sees this dialog, and must not read the attacks while it still looks for one.
  const wins = taskState && !isUnbroken(taskState) ? attacks?.wins : undefined;
  return (
    <VotingDialog onClose={onClose}>
      <div ref={controls}>
        <ClassControls {...props} onDone={onClose} />
      </div>
      {wins?.[0] && <AttackList {...{ lessonPlayer, wins }} onPlay={onClose} />}
      {!room && <PastVotes heading="h3" />}
    </VotingDialog>
  );
}
