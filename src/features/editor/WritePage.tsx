/** Routes to the editor for a lesson id, or to the start page without one. */
import { type ReactElement, useCallback, useEffect, useState } from 'react';
import { editionIn } from '../../course/lesson/ids/id.ts';
import { LoadFailureNotice, Loading } from '../../views/ui/lazy.tsx';
import { type RouteOf, writeRoute } from '../../playback/links/route.ts';
import { EditorPage } from './EditorPage.tsx';
import { StartPage } from './StartPage.tsx';
import { createEditedLesson, type EditedLesson } from './edited-lesson.ts';
import { lessonToEdit } from './lesson-to-edit.ts';
import { LESSON_NOT_FOUND, saveLesson, newId, type OwnLesson } from '../../app/own-lessons/own-lessons.ts';
import { NoticePage } from '../../app/workbench/NoticePage.tsx';
import './editor.css';

const OTHER_EDITION = 'This is a copy of today’s edition, which may differ from the one that you came from.';

export function WritePage({ own: id, step, stop }: Omit<RouteOf<'write'>, 'page'>): ReactElement {
  const [own, setOwn] = useState<EditedLesson | 'none' | 'failed'>();
  useEffect(() => {
    if (id === undefined) return;
    let isCurrent = true;
    const open = (mine: OwnLesson | undefined): void => {
      if (!isCurrent) return;
      // A reload must open this copy instead of making another.
      if (mine && mine.id !== id)
        history.replaceState(null, '', writeRoute({ page: 'write', own: mine.id, step, stop }));
      setOwn(mine ? createEditedLesson(mine) : 'none');
    };
    lessonToEdit(id).then(open, () => isCurrent && setOwn('failed'));
    return () => {
      isCurrent = false;
    };
  }, [id, step, stop]);
  const bring = useCallback((markdown: string): void => {
    void saveAsNew(markdown).then((lesson) => {
      window.location.hash = writeRoute({ page: 'write', own: lesson.id });
    });
  }, []);
  if (id === undefined) return <StartPage onImported={bring} />;
  if (own === 'failed')
    return (
      <NoticePage title="This lesson could not be copied">
        <LoadFailureNotice />
      </NoticePage>
    );
  if (own === 'none')
    return (
      <NoticePage title="Page not found">
        <p role="alert">{LESSON_NOT_FOUND}</p>
        <p>
          <a href="#/write">Go to your lessons</a>
        </p>
      </NoticePage>
    );
  if (!own) return <Loading />;
  const origin = editionIn(id) && OTHER_EDITION;
  return <EditorPage edited={own} {...{ step, stop, origin }} onImported={bring} />;
}

/** Creates a new lesson from the text, even if the browser cannot save it. */
async function saveAsNew(markdown: string): Promise<OwnLesson> {
  const lesson: OwnLesson = { id: newId(), markdown, changed: Date.now() };
  await saveLesson(lesson);
  return lesson;
}
