/** `#/recording`: checks a recording of the user's own Raft, and draws its first wrong step. */
import { type ReactElement, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../../views/ui/Button.tsx';
import { Toast, Toasts } from '../../../views/ui/Notice.tsx';
import { useFileDrop } from '../editor/useFileDrop.ts';
import { Header } from '../../shell/Header.tsx';
import { useTitle } from '../../parts/workbench/hooks.ts';
import { FieldsDialog } from './FieldsDialog.tsx';
import { Introduction } from './Introduction.tsx';
import { RecordingFigure } from './RecordingFigure.tsx';
import { cancelCheck, checkFile, closeRecording, recordingStore } from './store.ts';
import { TestDetails, TestReport } from './TestReport.tsx';
import './recording.css';

const TITLE = 'Check your own Raft';

function checkFirst([file]: readonly File[]): void {
  if (file) checkFile(file);
}

export function RecordingPage(): ReactElement {
  const { open, checking, refusal } = useStore(recordingStore);
  const [showsFields, setShowsFields] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const isDragging = useFileDrop(checkFirst);
  useTitle(TITLE);
  return (
    <div className="recording">
      <Header
        section="Build"
        crumbs={[open?.file.name ?? TITLE]}
        actions={open && <Button onClick={closeRecording}>Close</Button>}
      />
      {open ? (
        <main id="main" className="recording-main">
          <TestReport {...open} />
          <RecordingFigure {...open} />
          <TestDetails {...open} onFields={() => setShowsFields(true)} />
        </main>
      ) : (
        <Introduction onOpen={() => input.current?.click()} />
      )}
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          checkFirst([...(currentTarget.files ?? [])]);
          currentTarget.value = '';
        }}
      />
      {open && showsFields && <FieldsDialog {...open} onClose={() => setShowsFields(false)} />}
      <Toasts>
        {isDragging && <Toast>Drop the recording to check it</Toast>}
        {checking && (
          <Toast action={<Button onClick={cancelCheck}>Cancel</Button>}>
            Checking {checking.name} <progress value={checking.share} aria-label="Progress" />
          </Toast>
        )}
        {refusal !== undefined && (
          <Toast tone="bad" onDismiss={() => recordingStore.setState({ refusal: undefined })}>
            {refusal}
          </Toast>
        )}
      </Toasts>
    </div>
  );
}
