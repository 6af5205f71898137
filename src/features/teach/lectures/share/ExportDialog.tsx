/** Exports a lecture. Each copy has its own buttons, so that no forgotten switch gives students the notes, or a backup none. */
import { type ComponentProps, type ReactElement, useCallback, useState } from 'react';
import { messageOf } from '../../../../engine/words.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { decksUsedBy } from '../../../../course/lecture/pages.ts';
import { fileStemFrom, isOwn } from '../../../../course/lesson/ids/id.ts';
import { Button } from '../../../../views/ui/Button.tsx';
import { lazyPart } from '../../../../views/ui/lazy.tsx';
import { Dialog } from '../../../../views/ui/Dialog.tsx';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { save, savedMessage } from '../../../../app/shell/download.ts';
import { CopyField } from '../../../../app/share/CopyField.tsx';
import { lectureHandoutAddress } from '../address.ts';
import { BackupControls } from '../backup/BackupFile.tsx';
import { deckList } from '../decks/deck-list.ts';
import { decksOf } from '../decks/find-deck.ts';
import type { KeyedLecture } from '../storage/find-lecture.ts';
import { useAsync } from '../../../../app/shell/useAsync.ts';
import { lectureCopy, lectureFile, lectureLink, lecturePage, lectureText } from './export.ts';
import { PdfNotesChoice } from './PdfNotesChoice.tsx';
import '../../../../app/share/share.css';

const ItemExports = lazyPart(async () => (await import('./ItemExports.tsx')).ItemExports);

interface ExportDialogProps {
  readonly of: KeyedLecture;
  readonly onClose: () => void;
  /** The item that is on screen or selected. */
  readonly item?: ComponentProps<typeof ItemExports>;
}

type Copy = 'own' | 'students';

function LinkField({
  lecture,
  copy,
}: {
  readonly lecture: Lecture;
  readonly copy: Copy;
}): ReactElement | null {
  const { value: link } = useAsync(
    useCallback(
      async () => ({ hash: lectureLink(await lectureText(lecture, copy === 'own')) }),
      [lecture, copy],
    ),
  );
  if (!link) return null;
  return link.hash === undefined ? (
    <p>This lecture is too long for a link. Share it as a file instead.</p>
  ) : (
    <CopyField
      label={copy === 'own' ? 'Link with notes' : 'Link'}
      says="The link contains the lecture as it is now."
      text={new URL(link.hash, location.href).href}
      testid={copy === 'own' ? 'own-link' : 'share-link'}
    />
  );
}

export function ExportDialog({ of: { key, lecture }, onClose, item }: ExportDialogProps): ReactElement {
  const [status, setStatus] = useState<Partial<Record<Copy, string>>>({});
  const [withPdfNotes, setWithPdfNotes] = useState(false);
  const [showsOwnLink, setShowsOwnLink] = useState(false);

  // No file is offered before the warnings about its PDFs are known.
  const { value: found } = useAsync(useCallback(() => decksOf(lecture), [lecture]));
  const names = decksUsedBy(lecture);
  const missing = found?.missing ?? [];
  const ending = names.length > missing.length ? 'zip' : 'md';
  const canLink = names.length === 0 && location.protocol !== 'file:';

  async function download(copy: Copy, form: 'file' | 'page'): Promise<string> {
    setStatus({ [copy]: 'Exporting…' });
    const exported = await lectureCopy(lecture, copy === 'own' ? 'all' : withPdfNotes ? 'pdf' : 'none');
    const stem = `${fileStemFrom(lecture.title) || lecture.id}${copy === 'own' ? '-with-notes' : ''}`;
    const file =
      form === 'file'
        ? await lectureFile(exported, stem)
        : new File([await lecturePage(exported)], `${stem}.html`, { type: 'text/html;charset=utf-8' });
    save(file, file.name);
    return savedMessage(file.name);
  }
  const downloading = (
    copy: Copy,
    form: 'file' | 'page',
  ): Pick<ComponentProps<typeof Button>, 'disabled' | 'onClick'> => ({
    disabled: !found,
    onClick: () =>
      void download(copy, form)
        .catch(messageOf)
        .then((says) => setStatus({ [copy]: says })),
  });

  return (
    <Dialog title="Export the lecture" onClose={onClose}>
      <div className="lecture-form">
        {missing.length > 0 && (
          <Notice tone="bad">
            This browser does not have {deckList(missing)}, so a lecture file would lack those pages. Edit the
            lecture, and choose what is missing first.
          </Notice>
        )}
        <section className="lecture-copy" aria-label="Your own copy">
          <h3>Your own copy</h3>
          <p>It has everything, including your private notes. Import restores it in any browser.</p>
          <div className="flow">
            <Button variant="primary" {...downloading('own', 'file')}>{`Backup (.${ending})`}</Button>
            <Button {...downloading('own', 'page')}>Page with notes (.html)</Button>
            {canLink && (
              <Button
                variant="quiet"
                aria-expanded={showsOwnLink}
                onClick={() => setShowsOwnLink(!showsOwnLink)}
              >
                Link with notes
              </Button>
            )}
          </div>
          {isOwn(key) && <BackupControls lectureKey={key} />}
          {showsOwnLink && <LinkField lecture={lecture} copy="own" />}
          <p className="share-status" role="status">
            {status.own}
          </p>
        </section>
        <section className="lecture-copy" aria-label="For students">
          <h3>For students</h3>
          <p>
            It has only what the lecture shows: no {withPdfNotes ? 'typed' : 'private'} notes, and no stops or
            pages that you left out.
          </p>
          <PdfNotesChoice decks={found?.decks ?? []} isIncluded={withPdfNotes} onChoose={setWithPdfNotes} />
          <div className="flow">
            <Button {...downloading('students', 'file')}>{`Lecture file (.${ending})`}</Button>
            <Button {...downloading('students', 'page')}>Offline page (.html)</Button>
            <a className="button button-default" href={lectureHandoutAddress(key, 'questions')}>
              Handout
            </a>
            <a className="button button-default" href={`#/assign/lecture/${key}`}>
              Assign
            </a>
          </div>
          <p className="share-status" role="status">
            {status.students}
          </p>
          {names.length > 0 && (
            <p className="mute">A link cannot hold a PDF or images, so share one of these files.</p>
          )}
          {canLink && <LinkField lecture={lecture} copy="students" />}
        </section>
        {item && <ItemExports {...item} />}
      </div>
    </Dialog>
  );
}
