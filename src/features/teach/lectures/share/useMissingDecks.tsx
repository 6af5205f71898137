/** Asks for the PDFs and images that a lecture shows and this browser lacks. */
import { type ReactElement, useCallback, useState } from 'react';
import { isNamedByContent } from '../../../../course/lecture/deck-files.ts';
import type { Lecture } from '../../../../course/lecture/lecture.ts';
import { decksUsedBy, isPdfName } from '../../../../course/lecture/pages.ts';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { deckList } from '../decks/deck-list.ts';
import { useStableCallback } from '../../../../views/shared/drawing/memo.ts';
import { decksOf } from '../decks/find-deck.ts';
import { DECK_FILE_TYPES, isPdfFile } from '../decks/read-deck.ts';
import { useDeckReader } from '../decks/useDeckReader.tsx';
import { FileButton } from '../FileButton.tsx';
import { useAsync } from '../../../../app/shell/useAsync.ts';
import { supplyDecks } from './supply-decks.ts';

const notWanted = (file: File, missing: readonly string[]): string =>
  `${file.name} is not the file that this lecture was made with. ${
    isPdfFile(file) && missing.some(isPdfName)
      ? 'To use it anyway, choose Replace PDF, which matches the pages by their titles.'
      : 'To use it anyway, choose Add PDF or images.'
  }`;

interface MissingDecksOptions {
  /** Gets the new names of the decks that are now stored. */
  readonly onSupplied: (names: ReadonlyMap<string, string>) => void;
  /** Gets the added files that were not missing. */
  readonly onOthers: (files: readonly File[]) => void;
}

interface MissingDecks {
  /** Takes files that the user adds, so that a missing one fills its pages instead of repeating them. */
  readonly add: (files: readonly File[]) => void;
  /** The progress dialog and the notices. */
  readonly status: ReactElement;
}

export function useMissingDecks(
  lecture: Lecture,
  { onSupplied, onOthers }: MissingDecksOptions,
): MissingDecks {
  const { run, dialog } = useDeckReader();
  const [messages, setMessages] = useState<readonly string[]>([]);
  // A deck that arrives under the name that the lecture has for it changes nothing else.
  const { value: found } = useAsync(
    useCallback(async () => ({ ...(await decksOf(lecture)), messages }), [lecture, messages]),
  );
  const missing = decksUsedBy(lecture).filter((name) => found?.missing.includes(name));

  /** Resolves to the files that were not missing. */
  async function supply(files: readonly File[]): Promise<readonly File[]> {
    const result = await run((work) => supplyDecks(lecture, '', files, work, missing));
    if (result === undefined) return [];
    setMessages(typeof result === 'string' ? [result] : result.messages);
    if (typeof result === 'string') return [];
    if (result.names.size > 0) onSupplied(result.names);
    return files.filter((file) => !result.used.has(file));
  }

  async function choose(files: readonly File[]): Promise<void> {
    // Nothing but its name is known about a deck in a hand-written file, so the user's choice decides.
    const [name = '', file] = [missing[0], files[0]];
    if (!file) return;
    const isMeant =
      missing.length === 1 &&
      files.length === 1 &&
      !isNamedByContent(name) &&
      isPdfName(name) &&
      isPdfFile(file);
    const others = await supply(isMeant ? [new File([file], name)] : files);
    setMessages((old) => [...old, ...others.map((other) => notWanted(other, missing))]);
  }

  async function addFiles(files: readonly File[]): Promise<void> {
    const others = missing.length === 0 ? files : await supply(files);
    if (others.length > 0) onOthers(others);
  }

  const add = useStableCallback((files: readonly File[]) => void addFiles(files));
  const status = (
    <>
      {dialog}
      {missing.length > 0 && (
        <Notice
          tone="gold"
          action={
            <FileButton
              label={missing.length === 1 ? 'Choose file' : 'Choose files'}
              accept={DECK_FILE_TYPES}
              onFiles={(files) => void choose(files)}
            />
          }
        >
          This lecture shows {deckList(missing)}, which this browser does not have. Your steps, questions and
          notes are all here.
        </Notice>
      )}
      {messages.length > 0 && (
        <Notice tone="bad" onDismiss={() => setMessages([])}>
          {messages.map((message, i) => (
            <p key={i}>{message}</p>
          ))}
        </Notice>
      )}
    </>
  );
  return { add, status };
}
