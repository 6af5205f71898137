/** Tells the owner of some work that the browser may delete it, and offers a backup. */
import { type ReactElement, use, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { messageOf } from '../../engine/words.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Notice } from '../../views/ui/Notice.tsx';
import { isBackupDue, postponeBackup } from './backup-reminders.ts';
import { BackupContext } from './backup-context.ts';
import { mayBeEvicted, requestPersistence } from './persistence.ts';

interface BackupOfferProps {
  /** Identifies the work, whose offer is dismissed separately. */
  readonly id: string;
  readonly subject: 'this lecture' | 'this lesson' | 'your code';
}

/** Show it only once there is work to lose. */
export function BackupOffer({ id, subject }: BackupOfferProps): ReactElement | null {
  const download = use(BackupContext);
  const [isDue, setDue] = useState(() => isBackupDue(id));
  const [outcome, setOutcome] = useState<string>();
  useEffect(requestPersistence, []);
  if (!useStore(mayBeEvicted) || !isDue) return null;

  async function backUp(): Promise<string> {
    const warning = await download();
    if (warning !== '') return warning;
    postponeBackup(id);
    return 'The backup is in your downloads. To restore it, choose Import progress on the home page.';
  }
  function dismiss(): void {
    postponeBackup(id);
    setDue(false);
  }
  return (
    <Notice
      onDismiss={dismiss}
      action={
        <Button size="small" onClick={() => void backUp().catch(messageOf).then(setOutcome)}>
          Save a backup
        </Button>
      }
    >
      {outcome ?? `This browser may delete ${subject} if it runs out of space or you stay away for a week.`}
    </Notice>
  );
}
