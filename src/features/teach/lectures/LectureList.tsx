/** The user's lectures and the ready-made ones. */
import { type ReactElement, type ReactNode, useCallback, useEffect, useState } from 'react';
import { plural } from '../../../engine/words.ts';
import { emptyLecture, type Lecture } from '../../../course/lecture/lecture.ts';
import { decksUsedBy } from '../../../course/lecture/pages.ts';
import { Button } from '../../../views/ui/Button.tsx';
import { Notice } from '../../../views/ui/Notice.tsx';
import { useStableCallback } from '../../../views/shared/drawing/memo.ts';
import { Header } from '../../../app/shell/Header.tsx';
import { useTitle } from '../../../app/workbench/hooks.ts';
import { lectureAddress, lectureHandoutAddress } from './address.ts';
import { changesInLecture } from './content/lesson-library.ts';
import type { Deck } from './decks/deck.ts';
import { deleteUnusedDecks, saveDeck, sweepDecks } from './decks/deck-store.ts';
import { DeckDrop } from './decks/DeckDrop.tsx';
import { deckList } from './decks/deck-list.ts';
import { decksOf } from './decks/find-deck.ts';
import { DECK_FILE_TYPES } from './decks/read-deck.ts';
import { useDeckReader } from './decks/useDeckReader.tsx';
import { FileButton } from './FileButton.tsx';
import { BuilderPage } from './lazy-builder.ts';
import { PresentLink } from './PresentLink.tsx';
import { importLectureFiles } from './share/import.ts';
import { type KeyedLecture, readyMadeLectures } from './storage/find-lecture.ts';
import { addLecture, deleteLecture, type SavedLecture, savedLectures } from './storage/saved-lectures.ts';
import { hasUnsavedParts } from './storage/unsaved-work.ts';
import { copyLecture } from './storage/copy-lecture.ts';
import { useAsync } from '../../../app/shell/useAsync.ts';

async function editCopyOf(lecture: Lecture): Promise<void> {
  location.hash = lectureAddress(await copyLecture(lecture), 'edit');
}

/** Its decks are held in memory for Undo. */
interface DeletedLecture extends KeyedLecture {
  readonly decks: readonly Deck[];
}

export function LectureList(): ReactElement {
  useTitle('Lectures');
  const readyMade = useAsync(readyMadeLectures);
  const [own, setOwn] = useState<readonly SavedLecture[]>();
  const [deleted, setDeleted] = useState<readonly DeletedLecture[]>([]);
  const [messages, setMessages] = useState<readonly string[]>([]);
  useEffect(() => void savedLectures().then(setOwn), [deleted, messages]);
  useEffect(() => void sweepDecks(), []);
  const { run, dialog } = useDeckReader();
  async function importFiles(files: readonly File[]): Promise<void> {
    const result = await run((work) =>
      importLectureFiles(files, {
        ...work,
        onProgress(done, total) {
          // Any earlier, it would delay the first page. From now on, this thread only waits for the worker.
          if (done === 1) void BuilderPage.fetch();
          work.onProgress?.(done, total);
        },
      }),
    );
    if (result === undefined) return;
    if (typeof result === 'string') setMessages([result]);
    else if (result.keys.length === 1 && result.messages.length === 0)
      location.hash = lectureAddress(result.keys[0]!, 'edit');
    else setMessages(result.messages);
  }
  const onFiles = useStableCallback(
    (files: readonly File[]) => void (files.length > 0 && importFiles(files)),
  );
  async function remove(one: KeyedLecture): Promise<void> {
    await deleteLecture(one.key);
    const decks = await deleteUnusedDecks(decksUsedBy(one.lecture));
    setDeleted((all) => [...all, { ...one, decks }]);
  }
  async function restore(one: DeletedLecture): Promise<void> {
    // A deck that several lectures shared was deleted with the last of them.
    const names = decksUsedBy(one.lecture);
    for (const deck of deleted.flatMap(({ decks }) => decks))
      if (names.includes(deck.name)) await saveDeck(deck);
    await addLecture(one.lecture, one.key);
    setDeleted((all) => all.filter((other) => other !== one));
  }
  return (
    <>
      <Header section="Teach" crumbs={['Lectures']} />
      <main id="main" className="lecture-page">
        <h1>Lectures</h1>
        <DeckDrop onFiles={onFiles}>
          <div className="flow">
            <FileButton
              label="Import"
              isPrimary
              accept={`${DECK_FILE_TYPES},.zip,.md,.markdown,.txt,.html`}
              onFiles={onFiles}
            />
            <Button onClick={() => void editCopyOf(emptyLecture(''))}>New lecture</Button>
          </div>
          <p className="mute">Import also opens lecture files. Everything stays in this browser.</p>
        </DeckDrop>
        {dialog}
        {messages.length > 0 && (
          <Notice tone="gold" onDismiss={() => setMessages([])}>
            {messages.map((message, i) => (
              <p key={i}>{message}</p>
            ))}
          </Notice>
        )}
        {deleted.map((one) => (
          <Notice key={one.key} action={<Button onClick={() => void restore(one)}>Undo</Button>}>
            Deleted “{one.lecture.title}”.
          </Notice>
        ))}
        <h2>Your lectures</h2>
        {own?.length === 0 && (
          <p className="mute">Lectures that you create or import are saved in this browser.</p>
        )}
        <ul className="lecture-cards">
          {own?.map((one) => (
            <Card
              key={one.key}
              of={one}
              details={detailsOf(one)}
              note={
                <>
                  <MissingNote lecture={one.lecture} />
                  <ChangesNote lecture={one.lecture} />
                </>
              }
            >
              <a className="button button-default" href={lectureAddress(one.key, 'edit')}>
                Edit
              </a>
              <Button
                variant="quiet"
                onClick={() => void editCopyOf({ ...one.lecture, title: `${one.lecture.title} (copy)` })}
              >
                Duplicate
              </Button>
              <Button variant="quiet" onClick={() => void remove(one)}>
                Delete
              </Button>
            </Card>
          ))}
        </ul>
        {readyMade.value?.length !== 0 && <h2>Ready-made lectures</h2>}
        {readyMade.error !== undefined && (
          <Notice tone="bad">They could not be downloaded. Check the network and reload.</Notice>
        )}
        <ul className="lecture-cards">
          {readyMade.value?.map((one) => (
            <Card key={one.key} of={one}>
              <Button onClick={() => void editCopyOf(one.lecture)}>Copy and edit</Button>
            </Card>
          ))}
        </ul>
      </main>
    </>
  );
}

/** Tells copies of a lecture apart, such as the lecturer's and the students'. */
const detailsOf = ({ key, lecture, changed }: SavedLecture): readonly string[] => [
  ...(lecture.items.some(({ notes }) => notes.trim() !== '') ? ['With notes'] : []),
  hasUnsavedParts(key, lecture)
    ? 'Not saved: the browser refused to store it'
    : `Saved ${new Date(changed).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' })}`,
];

function MissingNote({ lecture }: { readonly lecture: Lecture }): ReactElement | null {
  const { value } = useAsync(useCallback(() => decksOf(lecture), [lecture]));
  const missing = value?.missing ?? [];
  return missing.length === 0 ? null : (
    <p className="lecture-error">Missing: {deckList(missing)}. Choose Edit to add it.</p>
  );
}

function ChangesNote({ lecture }: { readonly lecture: Lecture }): ReactElement | null {
  const { value: changes = [] } = useAsync(useCallback(() => changesInLecture(lecture), [lecture]));
  return changes.length === 0 ? null : (
    <p>{`An update is available for ${plural(changes.length, 'item')}. Choose Edit to see what would change.`}</p>
  );
}

function Card({
  of: { key, lecture },
  details = [],
  note,
  children,
}: {
  readonly of: KeyedLecture;
  readonly details?: readonly string[];
  readonly note?: ReactNode;
  readonly children: ReactNode;
}): ReactElement {
  return (
    <li>
      <h3 dir="auto">{lecture.title || 'Untitled lecture'}</h3>
      {lecture.description !== '' && <p dir="auto">{lecture.description}</p>}
      <p className="mute">{[plural(lecture.items.length, 'item'), ...details].join(' · ')}</p>
      {note}
      <div className="flow">
        <PresentLink lectureKey={key} />
        <a className="button button-default" href={lectureAddress(key, 'read')}>
          Read
        </a>
        <a className="button button-default" href={lectureHandoutAddress(key)}>
          Handout
        </a>
        {children}
      </div>
    </li>
  );
}
