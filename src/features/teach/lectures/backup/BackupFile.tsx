/** Offers to keep a lecture's backup in a file, and says whether that file is up to date. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { isBackupDue, postponeBackup } from '../../../../app/shell/backup-reminders.ts';
import { BackupOffer } from '../../../../app/shell/BackupOffer.tsx';
import {
  backUpNow,
  type BackupState,
  backupStates,
  canKeepFile,
  chooseBackupFile,
  resumeBackup,
  stopBackup,
} from './backup-file.ts';

interface BackupProps {
  readonly lectureKey: string;
}

/** Another tab or program may have changed the file while this window was in the background. */
function useBackupState(key: string): BackupState | null | undefined {
  useEffect(() => {
    if (!canKeepFile()) return undefined;
    const check = (): void => void backUpNow(key);
    check();
    addEventListener('focus', check);
    return () => removeEventListener('focus', check);
  }, [key]);
  return useStore(backupStates, (states) => states[key]);
}

function inWords({ name, isBehind, obstacle }: BackupState): string {
  if (obstacle === undefined) return isBehind ? `Updating ${name}…` : `${name} is up to date.`;
  if (obstacle === 'permission')
    return `${isBehind ? `${name} lacks your latest edits. ` : ''}The browser needs your permission again to update ${isBehind ? 'it' : name}.`;
  if (obstacle === 'moved') return `${name} was moved or deleted, so your edits are not being backed up.`;
  if (obstacle === 'changed')
    return `${name} was changed elsewhere, so your edits are not being written to it. To see what it holds, import it.`;
  return `${name} could not be updated: ${obstacle.error.replace(/\.$/, '')}.`;
}

/** The button that starts the backup, or removes its obstacle. */
function Remedy({ lectureKey, state }: BackupProps & { readonly state: BackupState | null }): ReactElement {
  const [error, setError] = useState<string>();
  const [label, act] =
    state?.obstacle === 'permission'
      ? ['Allow', resumeBackup]
      : typeof state?.obstacle === 'object'
        ? ['Try again', backUpNow]
        : [state ? 'Choose a file…' : 'Keep a backup file…', chooseBackupFile];
  function onClick(): void {
    setError(undefined);
    act(lectureKey).catch((cause: unknown) => setError(messageOf(cause)));
  }
  return (
    <>
      <Button size="small" onClick={onClick}>
        {label}
      </Button>
      {error !== undefined && <span role="alert">No backup was made: {error.replace(/\.$/, '')}.</span>}
    </>
  );
}

/** For wherever a lecture is edited. It shows nothing while the file is being kept up to date. */
export function BackupNotice({
  lectureKey,
  offers,
}: BackupProps & { readonly offers: boolean }): ReactElement | null {
  const state = useBackupState(lectureKey);
  const [isDue, setDue] = useState(() => isBackupDue(lectureKey));
  if (!canKeepFile()) return offers ? <BackupOffer id={lectureKey} subject="this lecture" /> : null;
  if (state?.obstacle)
    return (
      <Notice tone={state.isBehind ? 'gold' : 'plain'} action={<Remedy {...{ lectureKey, state }} />}>
        {inWords(state)}
      </Notice>
    );
  function dismiss(): void {
    postponeBackup(lectureKey);
    setDue(false);
  }
  return state === null && offers && isDue ? (
    <Notice onDismiss={dismiss} action={<Remedy {...{ lectureKey, state }} />}>
      Your edits stay in this browser. Parley can also keep a backup file up to date as you edit.
    </Notice>
  ) : null;
}

/** A few words for the builder's status line. */
export function BackupStatus({ lectureKey }: BackupProps): string | null {
  const state = useStore(backupStates, (states) => states[lectureKey]);
  return state && !state.obstacle ? (state.isBehind ? 'Backing up… · ' : 'Backed up · ') : null;
}

/** For the dialog that exports a lecture. */
export function BackupControls({ lectureKey }: BackupProps): ReactElement | null {
  const state = useBackupState(lectureKey);
  return state === undefined ? null : (
    <div className="flow">
      <span role="status">{state ? inWords(state) : 'Parley can update a backup as you edit.'}</span>
      {(!state || state.obstacle) && <Remedy {...{ lectureKey, state }} />}
      {state && (
        <Button size="small" variant="quiet" onClick={() => void stopBackup(lectureKey)}>
          Stop updating
        </Button>
      )}
    </div>
  );
}
