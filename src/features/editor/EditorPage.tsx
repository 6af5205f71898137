/** The lesson editor: source, findings and live preview. */
import { type ReactElement, type RefObject, useCallback, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { titleIn } from '../../course/lesson/files/title.ts';
import { messageOf } from '../../engine/words.ts';
import { Button } from '../../views/ui/Button.tsx';
import { Notice } from '../../views/ui/Notice.tsx';
import { Segmented } from '../../views/ui/Segmented.tsx';
import { BackupOffer } from '../../app/shell/BackupOffer.tsx';
import { Header } from '../../app/shell/Header.tsx';
import { SAVE_STATUS_TEXT } from '../../app/shell/autosave.ts';
import { present } from '../../app/shell/presenting.ts';
import { useTitle } from '../../app/workbench/hooks.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { lectureEditing } from '../../app/own-lessons/edited-for.ts';
import { Findings } from './Findings.tsx';
import { Preview, type PreviewProps } from './Preview.tsx';
import { TextPane } from './TextPane.tsx';
import { addIdsIn } from './add-ids.ts';
import type { EditedLesson } from './edited-lesson.ts';
import type { Editor } from './editor.ts';
import { saveFile } from '../../app/own-lessons/files.ts';
import { imageEdit, isImageFile } from './image-files.ts';
import { importFiles, importWarning } from './import-files.ts';
import { exportHtml } from '../../app/own-lessons/single-file.ts';
import { stopAtLine, stopCalled } from './stop-lines.ts';
import { useControlKey } from './useControlKey.ts';
import { DROP_HINT, useFileDrop } from './useFileDrop.ts';
import { useLessonCheck } from './useLessonCheck.ts';
import './editor.css';

export interface EditorPageProps {
  readonly edited: EditedLesson;
  /** The lecture that the text is a passage of, with the address of that item in the builder, and the notice about its backup. */
  readonly lecture?: Required<Pick<PreviewProps, 'shownStops'>> & {
    readonly title: string;
    readonly address: string;
    readonly backup: ReactElement;
  };
  /** The ids of the stop to open at. */
  readonly step?: string | undefined;
  readonly stop?: string | undefined;
  /** What to say about where the text comes from. */
  readonly origin?: string | undefined;
  /** Called with imported text. */
  readonly onImported: (markdown: string) => void;
}

/** A status message, shown until the next one. */
interface StatusMessage {
  readonly tone: 'ok' | 'bad' | 'plain';
  readonly says: string;
}

/** Whether the user has pressed a key or a pointer since the page opened. */
function useHasBegun(): RefObject<boolean> {
  const hasBegun = useRef(false);
  useEffect(() => {
    const listeners = new AbortController();
    for (const type of ['keydown', 'pointerdown'])
      addEventListener(type, () => (hasBegun.current = true), { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  return hasBegun;
}

export function EditorPage({
  edited,
  lecture,
  step,
  stop,
  origin,
  onImported,
}: EditorPageProps): ReactElement {
  const { store, undo, edit: setText, saveNow, watchPage } = edited;
  const [opened] = useState(store.getState);
  const { id, text, status } = useStore(store);
  useEffect(() => watchPage(), [watchPage]);
  const [line, setLine] = useState(1);
  const [tab, setTab] = useState<'text' | 'preview'>('text');
  const [news, setNews] = useState<StatusMessage | undefined>(() => {
    const says = origin ?? importWarning(opened.text);
    return says === '' ? undefined : { tone: 'plain', says };
  });
  const editor = useRef<Editor>(undefined);
  const { outcome, isReading, good } = useLessonCheck(text);
  const title = titleIn(text) ?? 'Untitled';
  useTitle(`${title} · ${lecture?.title ?? 'Write a lesson'}`);

  useEffect(() => {
    if (outcome && !isReading)
      editor.current?.mark(outcome.problems, [...(outcome.notices ?? []), ...outcome.hints]);
  }, [outcome, isReading]);

  // Another tab or a dropped file may change a passage.
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (now.text !== before.text && now.text !== editor.current?.text())
          editor.current?.replace(now.text);
      }),
    [store],
  );

  // The stops are known only after the first check. Whoever has begun to work by then is left in place.
  const hasBegun = useHasBegun();
  const opening = good?.version === 1 && good.text === opened.text && stopCalled(good.stops, step, stop);
  useEffect(() => {
    if (opening && !hasBegun.current) editor.current?.goTo(...opening.words);
  }, [opening, hasBegun]);
  const followPreview = (index: number): void => {
    if (good?.text === text && index !== stopAtLine(good.stops, line))
      editor.current?.reveal(...good.stops[index]!.words);
  };

  const addImages = useCallback((files: readonly File[]): void => {
    void imageEdit(editor.current?.text() ?? '', files).then((edit) => {
      editor.current?.addImages(edit);
      setNews(edit.errors.length > 0 ? { tone: 'bad', says: edit.errors.join(' ') } : undefined);
      // On a phone, messages appear in the preview tab.
      if (edit.errors.length > 0) setTab('preview');
    });
  }, []);
  const bring = useCallback(
    (files: readonly File[]): void => {
      if (files.every(isImageFile)) addImages(files);
      else
        void importFiles(
          files,
          (markdown) => void saveNow().then(() => onImported(markdown)),
          (says) => setNews({ tone: 'bad', says }),
        );
    },
    [addImages, saveNow, onImported],
  );
  const isOver = useFileDrop(bring);

  const save = useCallback(async (): Promise<void> => {
    const name = await saveFile(id, editor.current?.text() ?? '');
    if (name !== undefined) setNews({ tone: 'ok', says: `Saved as ${name}.` });
  }, [id]);
  useControlKey('s', () => void save());
  const find = (): void => {
    setTab('text');
    requestAnimationFrame(() => editor.current?.find());
  };
  useControlKey('f', find);

  const exportPage = async (): Promise<void> => {
    setNews({ tone: 'plain', says: 'Exporting…' });
    try {
      setNews({ tone: 'ok', says: await exportHtml(text) });
    } catch (error) {
      setNews({ tone: 'bad', says: messageOf(error) });
    }
  };
  const isTrue = outcome?.problems.length === 0 && !isReading;
  const back = lectureEditing(id) ?? lecture?.address;
  const show = async (): Promise<void> => {
    await saveNow();
    if (back !== undefined) return window.location.assign(back);
    present(true, true);
    // Whoever has come from a stop wants to see the change, and not the beginning.
    const at = step === undefined ? undefined : good?.stops[stopAtLine(good.stops, line)];
    window.location.hash = writeRoute({ page: 'lesson', lesson: id, step: at?.step, stop: at?.stop });
  };
  const goTo = (at: number, column: number): void => {
    setTab('text');
    // In the tabbed layout the editor must render before it can scroll.
    requestAnimationFrame(() => editor.current?.goTo(at, column));
  };

  const addIds = async (): Promise<void> => {
    const result = editor.current && (await addIdsIn(editor.current));
    setNews(result);
    if (result?.tone === 'bad') setTab('preview');
  };
  const insert = (above: number, said: string): void => editor.current?.insert(above, said);

  const actions = (
    <>
      <Button variant="quiet" onClick={() => void save()}>
        Save as .md
      </Button>
      <Button
        variant="default"
        onClick={() => void exportPage()}
        disabled={!isTrue}
        title={
          isTrue ? 'Exports Parley and this lesson as one file that works offline' : 'Fix the errors first.'
        }
      >
        Export HTML
      </Button>
      <Button
        variant="primary"
        onClick={() => void show()}
        disabled={!isTrue}
        title={isTrue ? undefined : 'Fix the errors first.'}
      >
        {back === undefined ? 'Present' : 'Back to the lecture'}
      </Button>
    </>
  );

  return (
    <div className="write" data-tab={tab}>
      <Header
        crumbs={[
          <a key="up" href={lecture?.address ?? '#/write'}>
            {lecture?.title ?? 'Write'}
          </a>,
          title,
        ]}
        middle={<span className={`write-saved write-saved-${status}`}>{SAVE_STATUS_TEXT[status]}</span>}
        actions={actions}
      />
      <main className="write-main" id="main">
        <div className="write-tabs">
          <Segmented
            label="View"
            choices={[
              { value: 'text', label: 'Text' },
              { value: 'preview', label: 'Preview' },
            ]}
            value={tab}
            onChoose={setTab}
          />
          {actions}
        </div>
        <TextPane
          text={opened.text}
          undo={undo}
          onText={(typed) => setText(typed, () => editor.current?.undo())}
          onLine={setLine}
          onImages={addImages}
          onFind={find}
          onAddIds={() => void addIds()}
          onReady={(ready) => {
            editor.current = ready;
          }}
        />
        <div className="write-result">
          {news && (
            <Notice tone={news.tone} onDismiss={() => setNews(undefined)}>
              {news.says}
            </Notice>
          )}
          {lecture?.backup ?? (status !== 'refused' && <BackupOffer id={id} subject="this lesson" />)}
          {status === 'refused' && (
            <Notice tone="gold">
              This browser’s storage is full or blocked. Save the lesson as a file before you leave.
            </Notice>
          )}
          {id !== opened.id && (
            <Notice tone="gold">
              This lesson was also changed in another window. Your version is now a separate lesson.
            </Notice>
          )}
          <Findings outcome={outcome} isReading={isReading} onGoTo={goTo} onInsert={insert} />
          {good ? (
            <>
              {outcome && !outcome.lesson && (
                <p className="write-stale">The preview shows the last version without errors.</p>
              )}
              <Preview
                key={good.version}
                loaded={good.loaded}
                stop={stopAtLine(good.stops, line)}
                onStop={followPreview}
                shownStops={lecture?.shownStops}
              />
            </>
          ) : (
            <p className="write-nothing">The preview appears once the lesson has no errors.</p>
          )}
        </div>
      </main>
      {isOver && <p className="write-drop">{DROP_HINT}</p>}
    </div>
  );
}
