/** The Share dialog: link, QR code, image, video and print. */
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { Dialog } from '../../views/ui/Dialog.tsx';
import { addressOf } from '../../stored/links/open-lesson.ts';
import { isOwn } from '../../course/lesson/ids/id.ts';
import { writeBranches } from '../../app/share/branches.ts';
import { runTitle, stopTitle } from './picture-title.ts';
import { LessonVideo, RunVideo } from './video/VideoRanges.tsx';
import { LinkSection } from '../../app/share/LinkSection.tsx';
import { PrintSection } from './handout/PrintSection.tsx';
import { ImageSection } from './image/ImageSection.tsx';
import { nameOf } from '../../app/shell/download.ts';
import { liveStopView } from '../../app/stop/live-stop-view.ts';
import type { ShareDialogProps } from '../../app/dialogs/share-context.ts';
import '../../app/share/share.css';

async function studentsTextOf(id: string): Promise<string> {
  const [{ ownLesson }, { studentsLesson }] = await Promise.all([
    import('../../app/own-lessons/own-lessons.ts'),
    import('../../stored/lessons/for-students.ts'),
  ]);
  const own = await ownLesson(id);
  return own ? studentsLesson(own.markdown) : '';
}

/** The students' copy of a user's lesson: empty for a bundled one, undefined while loading. */
function useOwnText(id: string): string | undefined {
  const [text, setText] = useState(isOwn(id) ? undefined : '');
  useEffect(() => {
    if (!isOwn(id)) return;
    let isCurrent = true;
    void studentsTextOf(id)
      .catch(() => '')
      .then((found) => isCurrent && setText(found));
    return () => {
      isCurrent = false;
    };
  }, [id]);
  return text;
}

/** Shares the state at the time the dialog opens. */
export function ShareDialog({
  player,
  beside,
  titles,
  lesson,
  start = 0,
  onClose,
}: ShareDialogProps): ReactElement {
  const read = (): string => (lesson ? addressOf(lesson) : window.location.hash);
  const [hash, setHash] = useState(read);
  useEffect(() => {
    // A page that has just paused updates its URL after this render.
    const timer = setTimeout(() => setHash(lesson ? addressOf(lesson) : window.location.hash), 0);
    return () => clearTimeout(timer);
  }, [lesson]);
  // Focus the main action instead of the close button.
  const sheet = useRef<HTMLDivElement>(null);
  const own = useOwnText(lesson?.lesson.id ?? '');
  useEffect(() => {
    if (own !== undefined) sheet.current?.querySelector('button')?.focus();
  }, [own]);
  // A side-by-side link holds only the visible pair of branches, and a figure's runs are side by side too.
  const [others] = useState(() =>
    beside || lesson?.figureRun() ? '' : writeBranches(player, lesson !== undefined),
  );
  const [isCodeLarge, setCodeLarge] = useState(false);
  const name = nameOf(hash);
  const view = lesson ? liveStopView(lesson) : { player, beside, titles };
  return (
    <Dialog title="Share this moment" onClose={onClose} wide>
      <div ref={sheet} className={isCodeLarge ? 'share share-code-large' : 'share'}>
        {own !== undefined && (
          <LinkSection hash={hash} others={others} own={own} isLarge={isCodeLarge} onLarge={setCodeLarge} />
        )}
        {!isCodeLarge && (
          <>
            <ImageSection name={name} title={lesson ? stopTitle(lesson) : runTitle(player)} view={view} />
            {lesson ? (
              <LessonVideo shown={lesson} name={name} />
            ) : (
              <RunVideo {...{ player, beside, titles, start, name }} />
            )}
            {lesson && <PrintSection lesson={lesson.lesson.id} />}
          </>
        )}
      </div>
    </Dialog>
  );
}
