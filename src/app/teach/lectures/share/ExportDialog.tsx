/** Exports a lecture, by default without the lecturer's notes. */
import { type ComponentProps, type ReactElement, useCallback, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import { decksUsedBy } from '../../../../course/lecture/pages.ts';
import { fileStemFrom } from '../../../../course/lesson/ids/id.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { lazyPart } from '../../../../views/ui/lazy.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { Segmented } from '../../../../views/ui/Segmented.tsx';
import { save, savedMessage } from '../../../shell/download.ts';
import { CopyField } from '../../../parts/share/link/CopyField.tsx';
import { lectureHandoutAddress } from '../address.ts';
import { deckList } from '../decks/deck-list.ts';
import { decksOf } from '../decks/find-deck.ts';
import type { KeyedLecture } from '../storage/find-lecture.ts';
import { useAsync } from '../../../shell/useAsync.ts';
import { lectureCopy, lectureFile, lectureLink, lecturePage, lectureText, leftOutWarning } from './export.ts';
import { PdfNotesChoice } from './PdfNotesChoice.tsx';
import '../../../parts/share/share.css';

const ItemExports = lazyPart(async () => (await import('./ItemExports.tsx')).ItemExports);

interface ExportDialogProps {
  readonly of: KeyedLecture;
  readonly onClose: () => void;
  /** The item that is on screen or selected. */
  readonly item?: ComponentProps<typeof ItemExports>;
}

const COPIES = [
  { value: 'students', label: 'For students' },
  { value: 'notes', label: 'With notes' },
] as const;

export function ExportDialog({ of: { key, lecture }, onClose, item }: ExportDialogProps): ReactElement {
  const [copy, setCopy] = useState<'students' | 'notes'>('students');
  const [status, setStatus] = useState('');
  const [withPdfNotes, setWithPdfNotes] = useState(false);
  const withNotes = copy === 'notes';
  const { value: link } = useAsync(
    useCallback(
      async () => ({ withNotes, hash: lectureLink(await lectureText(lecture, withNotes)) }),
      [lecture, withNotes],
    ),
  );

  // No file is offered before the warnings about its PDFs are known.
  const { value: found } = useAsync(useCallback(() => decksOf(lecture), [lecture]));
  const names = decksUsedBy(lecture);
  const missing = found?.missing ?? [];
  const leftOut = leftOutWarning(lecture, found?.decks ?? []);

  async function download(form: 'file' | 'page'): Promise<string> {
    setStatus('Exporting…');
    const exported = await lectureCopy(lecture, withNotes ? 'all' : withPdfNotes ? 'pdf' : 'none');
    const stem = `${fileStemFrom(lecture.title) || lecture.id}${withNotes ? '-with-notes' : ''}`;
    const file =
      form === 'file'
        ? await lectureFile(exported, stem)
        : new File([await lecturePage(exported)], `${stem}.html`, { type: 'text/html;charset=utf-8' });
    save(file, file.name);
    return savedMessage(file.name);
  }

  return (
    <Dialog title="Export the lecture" onClose={onClose}>
      <div className="lecture-form">
        <Segmented label="Copy" value={copy} choices={COPIES} onChoose={setCopy} />
        <p>
          {withNotes
            ? 'This copy includes your private notes. Use it as a backup or on another computer.'
            : `This copy leaves out ${withPdfNotes ? 'the notes that you typed in Parley' : 'your private notes'}. For a backup, choose With notes.`}
        </p>
        {missing.length > 0 && (
          <Notice tone="bad">
            This browser does not have {deckList(missing)}, so a lecture file would lack those pages. Edit the
            lecture, and choose what is missing first.
          </Notice>
        )}
        {!withNotes && (
          <PdfNotesChoice decks={found?.decks ?? []} isIncluded={withPdfNotes} onChoose={setWithPdfNotes} />
        )}
        {!withNotes && leftOut !== '' && <Notice tone="gold">{leftOut}</Notice>}
        <div className="flow">
          <Button disabled={!found} onClick={() => void download('file').catch(messageOf).then(setStatus)}>
            {`Lecture file (.${names.length > missing.length ? 'zip' : 'md'})`}
          </Button>
          <Button disabled={!found} onClick={() => void download('page').catch(messageOf).then(setStatus)}>
            Offline page (.html)
          </Button>
          <a
            className="button button-default"
            href={lectureHandoutAddress(key, withNotes ? 'notes' : 'questions')}
          >
            Handout
          </a>
          <a className="button button-default" href={`#/assign/lecture/${key}`}>
            Assign
          </a>
        </div>
        <p className="mute">Import opens the lecture file or the offline page for editing again.</p>
        <p className="share-status" role="status">
          {status}
        </p>
        {names.length > 0 && (
          <p>
            A link cannot hold a PDF or images. Share the lecture file or the offline page, which include
            them.
          </p>
        )}
        {names.length === 0 &&
          link?.withNotes === withNotes &&
          location.protocol !== 'file:' &&
          (link.hash === undefined ? (
            <p>This lecture is too long for a link. Share it as a file instead.</p>
          ) : (
            <CopyField
              label="Link"
              says="The link contains the whole lecture as it is now."
              text={new URL(link.hash, location.href).href}
              testid="share-link"
            />
          ))}
        {item && <ItemExports {...item} />}
      </div>
    </Dialog>
  );
}
