/** The closing slide of a presentation. */
import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { plainProse, keyPointsOf } from '../../course/lesson/lesson.ts';
import { ProseView } from '../stop/ProseView.tsx';
import { lessonAfter } from './next-lesson.ts';
import { LiveLines } from '../stop/LiveLines.tsx';
import type { LessonPlayer } from '../../playback/player/lesson-player.ts';

/** The limit on key points. */
const MAX_KEY_POINTS = 5;

/** Shows the key points, the optional steps and the next lesson. */
export function PresentationEnd({
  lessonPlayer,
  children,
}: {
  readonly lessonPlayer: LessonPlayer;
  readonly children?: ReactNode;
}): ReactElement {
  const { lesson } = lessonPlayer;
  const [next, setNext] = useState<Awaited<ReturnType<typeof lessonAfter>>>();
  useEffect(() => {
    let isHere = true;
    void lessonAfter(lesson.id).then((card) => isHere && setNext(card));
    return () => {
      isHere = false;
    };
  }, [lesson.id]);
  const shown = lessonPlayer.currentStop().step + 1;
  const keys = keyPointsOf(lesson.steps.slice(0, shown)).slice(-MAX_KEY_POINTS);
  return (
    <main id="main" className="presentation-end" lang={lesson.lang} tabIndex={-1}>
      <h1>{lesson.title}</h1>
      <ul>
        {keys.map((key) => (
          <li key={key.line}>
            <ProseView prose={key.prose} />
          </li>
        ))}
      </ul>
      {shown < lesson.steps.length && (
        <nav className="presentation-deeper flow" aria-label="Go deeper">
          <span lang="en">Go deeper:</span>
          {lesson.steps.slice(shown).map(({ id, title }, i) => (
            <button key={id} type="button" onClick={() => lessonPlayer.goToStep(shown + i)}>
              {`${shown + i + 1}. ${title}`}
            </button>
          ))}
        </nav>
      )}
      {next && (
        <p>
          Next: <b>{next.title}</b>
        </p>
      )}
      {children}
      <LiveLines title={lesson.title} lines={keys.map(({ prose }) => plainProse(prose))} lang={lesson.lang} />
    </main>
  );
}
