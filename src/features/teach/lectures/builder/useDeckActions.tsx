/** The builder's commands that add pages and replace the PDF, and what they have to report. */
import { type ReactElement, useState } from 'react';
import { listInWords, plural } from '../../../../engine/words.ts';
import { deckLabel, decksUsedBy, isPageOf, isPdfName } from '../../../../course/lecture/pages.ts';
import type { Replacement } from '../../../../course/lecture/replace-deck.ts';
import { Notice } from '../../../../views/ui/Notice.tsx';
import { useStableCallback } from '../../../../views/shared/drawing/memo.ts';
import { isUnsavedDeck } from '../decks/deck-store.ts';
import { importPages, prepareReplacement } from '../decks/import-decks.ts';
import { useDeckReader } from '../decks/useDeckReader.tsx';
import type { LectureDraft } from './draft.ts';
import type { ItemActions } from './useItemActions.ts';

export interface DeckActions {
  /** Inserts the pages after the selected item. */
  readonly addPages: (files: readonly File[]) => void;
  /** The PDF that `replace` replaces: that of the selected page, or else the first. */
  readonly pdf: string | undefined;
  readonly replace: (files: readonly File[]) => void;
  /** The progress dialog and the notices. */
  readonly status: ReactElement;
}

const MOST_NAMED = 8;

/** `2 added (pages 4 and 9)`. */
const counted = (numbers: readonly number[], what: string): string =>
  numbers.length === 0 || numbers.length > MOST_NAMED
    ? `${numbers.length} ${what}`
    : `${numbers.length} ${what} (${numbers.length === 1 ? 'page' : 'pages'} ${listInWords(numbers.map(String))})`;

function ReplacementReport({
  kept,
  added,
  removed,
  unplaced,
  onShow,
}: Replacement & { readonly onShow: (id: string) => void }): ReactElement {
  return (
    <>
      <p>
        The PDF was replaced: {plural(kept, 'page')} matched, {counted(added, 'added')} and{' '}
        {counted(removed, 'removed')}.{' '}
        {unplaced.length === 0
          ? 'Your steps, questions and notes stayed with their pages.'
          : 'These pages are gone. What you had added to them is still in the lecture, after the page that came before:'}
      </p>
      <ul className="builder-unplaced">
        {unplaced.map(({ number, title, items }) => (
          <li key={items[0]!.id}>
            <button type="button" onClick={() => onShow(items[0]!.id)}>
              Page {number}
              {title !== '' && `, “${title}”`}: {plural(items.length, 'item')}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

export function useDeckActions({ store, edit }: LectureDraft, actions: ItemActions): DeckActions {
  const { run, dialog } = useDeckReader();
  const [errors, setErrors] = useState<readonly string[]>([]);
  const [replacement, setReplacement] = useState<Replacement>();
  const decks = decksUsedBy(store.getState().lecture);
  const pdfs = decks.filter(isPdfName);
  const pdf = pdfs.find((name) => actions.selected && isPageOf(actions.selected, name)) ?? pdfs[0];
  const show = (id: string): void =>
    actions.select(store.getState().lecture.items.findIndex((item) => item.id === id));
  const showFirstOf = useStableCallback((count: number) => actions.select(actions.index - count + 1));

  async function addPages(files: readonly File[]): Promise<void> {
    const result = await run((work) => importPages(store.getState().lecture, files, work));
    if (result === undefined) return;
    setErrors(typeof result === 'string' ? [result] : result.messages);
    if (typeof result === 'string' || result.items.length === 0) return;
    actions.add(result.items);
    showFirstOf(result.items.length);
  }

  async function replace([file]: readonly File[]): Promise<void> {
    if (!file || pdf === undefined) return;
    const result = await run((work) => prepareReplacement(store.getState().lecture, pdf, file, work));
    if (result === undefined) return;
    setErrors(
      typeof result === 'string' ? [`${result} The lecture is unchanged.`] : [result.warning ?? []].flat(),
    );
    if (typeof result === 'string') return;
    const done = result.replace(store.getState().lecture);
    edit(() => done.lecture);
    setReplacement(done);
  }

  const unsaved = decks.find(isUnsavedDeck);
  return {
    pdf,
    addPages: useStableCallback((files: readonly File[]) => void addPages(files)),
    replace: (files) => void replace(files),
    status: (
      <>
        {dialog}
        {errors.length > 0 && (
          <Notice tone="bad" onDismiss={() => setErrors([])}>
            {errors.map((error, i) => (
              <p key={i}>{error}</p>
            ))}
          </Notice>
        )}
        {/* The report is out of date after Undo or another import. */}
        {replacement && decksUsedBy(replacement.lecture).toSorted().join() === decks.toSorted().join() && (
          <Notice
            tone={replacement.unplaced.length > 0 ? 'gold' : 'ok'}
            onDismiss={() => setReplacement(undefined)}
          >
            <ReplacementReport {...replacement} onShow={show} />
          </Notice>
        )}
        {unsaved !== undefined && (
          <Notice tone="bad">
            This browser’s storage is full or blocked, so {deckLabel(unsaved)} is kept only until you close
            the page. Export the lecture now, or delete other lectures and replace the file.
          </Notice>
        )}
      </>
    ),
  };
}
