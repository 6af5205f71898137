/** The File menu and its dialogs: history, files, links, and code that is offered in place of the student's. */
import { type ReactElement, useRef, useState } from 'react';
import { messageOf } from '../../../engine/words.ts';
import type { BuildExercise, Stage } from '../logic/exercise.ts';
import { normalized } from '../logic/sandbox/compile.ts';
import { LIMITS } from '../logic/sandbox/limits.ts';
import { packCode, unpackCode } from '../../../playback/links/code-link.ts';
import { MenuItem, MenuSeparator } from '../../../views/ui/Menu.tsx';
import { offersReferences } from '../references.ts';
import { downloadCode, readCodeFile } from './code-file.ts';
import { HistoryDialog } from './HistoryDialog.tsx';
import { type Offer, OfferedCodeDialog, referenceOffer, starterOffer } from './OfferedCodeDialog.tsx';
import type { WorkStore } from './work-store.ts';
import { writeRoute } from '../../../playback/links/route.ts';
import { LONGEST_LINK } from '../../../playback/links/short-link.ts';
import { Dialog } from '../../../views/ui/Dialog.tsx';
import { CopyField } from '../../../app/share/CopyField.tsx';
import '../../../app/share/share.css';

function linkOffer(packed: string): Offer {
  const code = unpackCode(packed, LIMITS.source);
  return {
    title: 'This link contains code',
    says:
      code === undefined
        ? 'The code cannot be read, probably because the link was cut off. Ask for the whole link, or for the file. Your own code is unchanged.'
        : 'Someone else wrote this code, and it has not run. If you use it, it runs when you start the tests or the lab, without access to your data or the network.',
    code: code && normalized(code),
    why: 'Before the code from a link',
  };
}

interface CodeMenu {
  readonly items: ReactElement;
  readonly dialogs: ReactElement;
  readonly onOffer: (offer: Offer) => void;
}

/** `linked` is the packed code in the address, if any. */
export function useCodeMenu(
  exercise: BuildExercise,
  stage: Stage,
  work: WorkStore,
  linked: string | undefined,
): CodeMenu {
  const [dialog, setDialog] = useState<'history' | 'share' | Offer | undefined>(() =>
    linked === undefined ? undefined : linkOffer(linked),
  );
  const picker = useRef<HTMLInputElement>(null);
  const onClose = (): void => setDialog(undefined);
  const replace = (code: string, why: string, solved?: number): void => {
    work.replace(code, why, solved);
    onClose();
  };
  const open = (input: HTMLInputElement): void => {
    const file = input.files?.[0];
    const why = 'Before a file was imported';
    if (file)
      readCodeFile(exercise, file).then(
        (code) => replace(code, why),
        (error: unknown) =>
          setDialog({ title: 'The file was not imported', says: messageOf(error), code: undefined, why }),
      );
    // Lets the same file be chosen again.
    input.value = '';
  };
  const items = (
    <>
      <MenuItem onClick={() => setDialog('history')}>History</MenuItem>
      <MenuItem onClick={() => downloadCode(exercise, work.store.getState().code)}>Download code</MenuItem>
      <MenuItem onClick={() => picker.current?.click()}>Import code</MenuItem>
      <MenuItem onClick={() => setDialog('share')}>Share</MenuItem>
      <MenuSeparator />
      {offersReferences() && (
        <MenuItem
          onClick={() => setDialog(referenceOffer(exercise.stages.indexOf(stage) + 1, stage.reference))}
        >
          Reference solution
        </MenuItem>
      )}
      <MenuItem onClick={() => setDialog(starterOffer(exercise, stage))}>Starter code</MenuItem>
    </>
  );
  const dialogs = (
    <>
      <input
        ref={picker}
        hidden
        type="file"
        accept=".ts,.js,.mts,.mjs,.txt"
        onChange={({ target }) => open(target)}
      />
      {dialog === 'history' && (
        <HistoryDialog
          exercise={exercise.id}
          onRestore={(code) => replace(code, 'Before a version was restored')}
          onClose={onClose}
        />
      )}
      {dialog === 'share' && (
        <ShareCodeDialog path={[exercise.id, stage.id]} code={work.store.getState().code} onClose={onClose} />
      )}
      {typeof dialog === 'object' && (
        <OfferedCodeDialog
          offer={dialog}
          onAccept={(code) => replace(code, dialog.why, dialog.solved)}
          onClose={onClose}
        />
      )}
    </>
  );
  return { items, dialogs, onOffer: setDialog };
}

interface Props {
  /** The exercise and the stage. */
  readonly path: readonly string[];
  readonly code: string;
  readonly onClose: () => void;
}

/** A link to a stage. It holds the student's code only on request. */
function ShareCodeDialog({ path, code, onClose }: Props): ReactElement {
  const [hasCode, setHasCode] = useState(false);
  const hash = writeRoute({ page: 'build', path: hasCode ? [...path, packCode(code)] : path });
  return (
    <Dialog title="Share this stage" onClose={onClose}>
      <label className="build-choice">
        <input type="checkbox" checked={hasCode} onChange={({ target }) => setHasCode(target.checked)} />
        Include my code
      </label>
      {hash.length > LONGEST_LINK ? (
        <p role="alert">Your code is too long for a link. Use “Download code” and send the file.</p>
      ) : (
        <CopyField
          label="Link"
          says={
            hasCode
              ? 'Anyone with this link can read your code. Many courses forbid sharing solutions, so check your course’s rules.'
              : 'It opens this stage, without your code.'
          }
          text={new URL(hash, location.href).href}
          testid="build-link"
          isFirst
        />
      )}
    </Dialog>
  );
}
