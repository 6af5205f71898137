/** The editor's start page: saved lessons, templates, copies of bundled lessons and import. */
import { type ReactElement, useCallback, useEffect, useRef, useState } from 'react';
import { titleIn } from '../../course/lesson/files/title.ts';
import { writeRoute } from '../../playback/links/route.ts';
import { protocols } from '../../protocols/index.ts';
import { Button, IconButton } from '../../views/ui/Button.tsx';
import { Notice } from '../../views/ui/Notice.tsx';
import { Header } from '../../app/shell/Header.tsx';
import { useTitle } from '../../app/workbench/hooks.ts';
import { importFiles } from './import-files.ts';
import {
  deleteLesson,
  isUnsaved,
  saveLesson,
  type OwnLesson,
  ownLessons,
} from '../../app/own-lessons/own-lessons.ts';
import { bundledLessons, type StartingPoint, startingPoints } from './templates.ts';
import { DROP_HINT, useFileDrop } from './useFileDrop.ts';
import { Select } from '../../views/ui/Select.tsx';

/** Calls `onImported` with the text of the new lesson. */
export function StartPage({ onImported }: { readonly onImported: (markdown: string) => void }): ReactElement {
  const [own, setOwn] = useState<readonly OwnLesson[]>();
  const [points, setPoints] = useState<readonly StartingPoint[]>([]);
  const [wrong, setWrong] = useState<string>();
  const [removed, setRemoved] = useState<OwnLesson>();
  const [chosen, setChosen] = useState(() => bundledLessons()[0]?.id ?? '');
  const input = useRef<HTMLInputElement>(null);
  useTitle('Write a lesson');
  useEffect(() => {
    void ownLessons().then(setOwn);
    void startingPoints().then(setPoints);
  }, []);
  const bring = useCallback(
    (files: readonly File[]): void => void importFiles(files, onImported, setWrong),
    [onImported],
  );
  const isOver = useFileDrop(bring);
  const remove = async (lesson: OwnLesson): Promise<void> => {
    await deleteLesson(lesson.id);
    setRemoved(lesson);
    setOwn(await ownLessons());
  };

  return (
    <div className="write-start">
      <Header section="Teach" crumbs={['Write']} />
      <main id="main">
        <h1>Write a lesson</h1>
        <p className="write-lead">
          Write a lesson in Markdown, with a live preview. Its claims are checked against the simulation as
          you type.
        </p>
        {wrong !== undefined && (
          <Notice tone="bad" onDismiss={() => setWrong(undefined)}>
            {wrong}
          </Notice>
        )}
        {removed && (
          <Notice
            action={
              <Button
                size="small"
                onClick={() =>
                  void saveLesson(removed).then(async () => {
                    setRemoved(undefined);
                    setOwn(await ownLessons());
                  })
                }
              >
                Undo
              </Button>
            }
          >
            “{titleIn(removed.markdown) ?? 'Untitled'}” was deleted.
          </Notice>
        )}
        <section aria-labelledby="write-begin">
          <h2 id="write-begin">Start from a template</h2>
          <p className="mute">Short working lessons that you can adapt.</p>
          <ul className="write-gallery">
            {points.map(({ name, title, says, protocol, markdown }) => (
              <li key={name}>
                <button type="button" onClick={() => onImported(markdown)}>
                  <span className="label">{protocols[protocol]?.title}</span>
                  <strong>{title}</strong>
                  <span>{says}</span>
                </button>
              </li>
            ))}
          </ul>
        </section>
        <div className="write-starts">
          <section aria-labelledby="write-ours">
            <h2 id="write-ours">Or copy a course lesson</h2>
            <p className="mute">You get a copy; the original stays as it is.</p>
            <p className="write-row flow">
              <Select
                aria-label="Course lesson"
                value={chosen}
                choices={bundledLessons().map(({ id, title }) => ({ value: id, label: title }))}
                onChoose={setChosen}
              />
              <a
                className="button button-default button-medium"
                href={writeRoute({ page: 'write', own: chosen })}
              >
                Edit a copy
              </a>
            </p>
            <p className="write-row flow">
              <Button onClick={() => input.current?.click()}>Open a file…</Button>
              <span className="mute">
                or drop a .md file with its images, or an exported .html, anywhere on this page
              </span>
              <input
                ref={input}
                className="visually-hidden"
                type="file"
                accept=".md,.markdown,.txt,.html,text/markdown,image/*"
                multiple
                aria-label="Open a file…"
                tabIndex={-1}
                onChange={(event) => {
                  bring([...(event.target.files ?? [])]);
                  event.target.value = '';
                }}
              />
            </p>
          </section>
          <section aria-labelledby="write-own">
            <h2 id="write-own">Your lessons</h2>
            {own?.length === 0 && (
              <p className="mute">None yet. Lessons that you write are saved in this browser.</p>
            )}
            <ul className="write-own">
              {own?.map((lesson) => {
                const title = titleIn(lesson.markdown) ?? 'Untitled';
                return (
                  <li key={lesson.id}>
                    <a href={`#/write/${lesson.id}`}>{title}</a>
                    <span>{isUnsaved(lesson.id) ? 'not saved' : `changed ${dayOf(lesson.changed)}`}</span>
                    <IconButton
                      icon="close"
                      size="small"
                      name={`Delete “${title}”`}
                      onClick={() => void remove(lesson)}
                    />
                  </li>
                );
              })}
            </ul>
          </section>
        </div>
      </main>
      {isOver && <p className="write-drop">{DROP_HINT}</p>}
    </div>
  );
}

const dayOf = (time: number): string =>
  new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short' }).format(time);
