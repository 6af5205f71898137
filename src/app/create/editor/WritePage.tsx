/** Routes to the editor for a lesson id, or to the start page without one. */
import { type ReactElement, useCallback, useEffect, useState } from 'react';
import { Loading } from '../../../views/ui/lazy.tsx';
import { writeRoute } from '../../../playback/links/route.ts';
import { EditorPage } from './EditorPage.tsx';
import { StartPage } from './StartPage.tsx';
import { EMBEDDED_LESSON_ID } from '../../../playback/links/embedded-source.ts';
import {
  LESSON_NOT_FOUND,
  saveLesson,
  newId,
  type OwnLesson,
  ownLesson,
} from '../../parts/own-lessons/own-lessons.ts';
import './editor.css';

export function WritePage({ own: id }: { readonly own: string | undefined }): ReactElement {
  const [own, setOwn] = useState<OwnLesson | 'none'>();
  useEffect(() => {
    if (id === undefined) return;
    let isCurrent = true;
    void ownLesson(id).then(async (found) => {
      // The lesson embedded in the file is read-only, so edit a copy.
      const mine = found?.id === EMBEDDED_LESSON_ID ? await saveAsNew(found.markdown) : found;
      if (!isCurrent) return;
      if (mine && mine.id !== id) history.replaceState(null, '', writeRoute({ page: 'write', own: mine.id }));
      setOwn(mine ?? 'none');
    });
    return () => {
      isCurrent = false;
    };
  }, [id]);
  const bring = useCallback((markdown: string): void => {
    void saveAsNew(markdown).then((lesson) => {
      window.location.hash = writeRoute({ page: 'write', own: lesson.id });
    });
  }, []);
  if (id === undefined) return <StartPage onImported={bring} />;
  if (own === 'none')
    return (
      <main className="error-page" id="main">
        <h1>Page not found</h1>
        <p role="alert">{LESSON_NOT_FOUND}</p>
        <p>
          <a href="#/write">Go to your lessons</a>
        </p>
      </main>
    );
  return own ? <EditorPage own={own} onImported={bring} /> : <Loading />;
}

/** Creates a new lesson from the text, even if the browser cannot save it. */
async function saveAsNew(markdown: string): Promise<OwnLesson> {
  const lesson: OwnLesson = { id: newId(), markdown, changed: Date.now() };
  await saveLesson(lesson);
  return lesson;
}
