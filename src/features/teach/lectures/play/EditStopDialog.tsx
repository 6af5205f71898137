/** Changes the sentence on the projector in the lecture itself, and then shows it. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { withItemChanged } from '../../../../course/lecture/edits.ts';
import { MAX_SENTENCE_LENGTH } from '../../../../course/lecture/rewording.ts';
import { isOwn } from '../../../../course/lesson/ids/id.ts';
import { messageOf } from '../../../../engine/words.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { isPresenting } from '../../../../app/shell/presenting.ts';
import { lectureAddress } from '../address.ts';
import { BackupNotice } from '../backup/BackupFile.tsx';
import { openDraft } from '../builder/draft.ts';
import { rewordedWith, shownSentence } from '../content/own-sentences.ts';
import { EDIT_SOURCE, openSource } from '../source/open-source.ts';
import { copyLecture } from '../storage/copy-lecture.ts';
import type { EditedPassage } from './edited-stop.ts';
import type { LecturePlayer } from './lecture-player.ts';
import type { AddressOf } from './resume.ts';

interface EditStopDialogProps extends EditedPassage {
  readonly player: LecturePlayer;
  readonly addressOf: AddressOf;
  readonly onClose: () => void;
}

export function EditStopDialog({
  player,
  addressOf,
  item,
  passage,
  stop,
  onClose,
}: EditStopDialogProps): ReactElement {
  const [sentence, setSentence] = useState(() => shownSentence(item, passage.lesson, stop));
  const [state, setState] = useState<{ readonly isBusy?: true; readonly error?: string }>({});
  const field = useRef<HTMLTextAreaElement>(null);
  // A dialog focuses its Close button when it opens, which is after this effect.
  useEffect(() => queueMicrotask(() => field.current?.focus()), []);
  const reworded = rewordedWith(item, passage.lesson, stop, sentence.trim() || undefined);

  /** Returns the key of the saved lecture, and the address of this stop in it. */
  async function save(): Promise<readonly [key: string, address: string]> {
    const { lecture } = player;
    const key = isOwn(player.key) ? player.key : await copyLecture(lecture, lecture.id);
    const draft = await openDraft(key);
    if (reworded !== item.reworded) draft.edit((old) => withItemChanged(old, item.id, { reworded }));
    await draft.saveNow();
    const view = isPresenting() ? 'present' : 'read';
    return [key, key === player.key ? addressOf(player.path()) : lectureAddress(key, view, ...player.path())];
  }
  const attempt = (work: () => Promise<void>) => (): void => {
    setState({ isBusy: true });
    work().catch((cause: unknown) => setState({ error: messageOf(cause) }));
  };
  const onSave = attempt(async () => {
    history.replaceState(null, '', (await save())[1]);
    window.dispatchEvent(new Event('hashchange'));
  });
  const onEditSource = attempt(async () => {
    const [key, back] = await save();
    openSource(key, item.id, stop.place, back);
  });
  return (
    <Dialog title="Edit this stop" onClose={onClose} wide>
      <div className="lecture-form">
        <label>
          Sentence on the projector
          <textarea
            ref={field}
            dir="auto"
            rows={3}
            maxLength={MAX_SENTENCE_LENGTH}
            value={sentence}
            placeholder="Leave it empty to restore the original."
            onChange={({ target }) => setSentence(target.value)}
          />
        </label>
        {!isOwn(player.key) && (
          <p className="mute">This lecture cannot be changed, so Save continues in a copy of your own.</p>
        )}
        {isOwn(player.key) && <BackupNotice lectureKey={player.key} offers={false} />}
        {state.error !== undefined && <Notice tone="bad">{state.error}</Notice>}
      </div>
      <div className="dialog-buttons flow">
        <Button variant="quiet" disabled={state.isBusy} onClick={onEditSource}>
          {EDIT_SOURCE}
        </Button>
        <Button onClick={onClose}>Cancel</Button>
        <Button variant="primary" disabled={state.isBusy} onClick={onSave}>
          Save
        </Button>
      </div>
    </Dialog>
  );
}
