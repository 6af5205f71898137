/** The closing slide of a presentation. */
import { type ReactElement, type ReactNode, useEffect, useState } from 'react';
import { type Lesson, plainProse } from '../../../course/lesson/lesson.ts';
import { ProseView } from '../stop/ProseView.tsx';
import { lessonAfter } from './next-lesson.ts';
import { LiveLines } from '../stop/LiveLines.tsx';

/** The limit on key points. */
const MAX_KEY_POINTS = 5;

/** Shows the key points and the next lesson. */
export function PresentationEnd({
  lesson,
  children,
}: {
  readonly lesson: Lesson;
  readonly children?: ReactNode;
}): ReactElement {
  const [next, setNext] = useState<Awaited<ReturnType<typeof lessonAfter>>>();
  useEffect(() => {
    let isHere = true;
    void lessonAfter(lesson.id).then((card) => isHere && setNext(card));
    return () => {
      isHere = false;
    };
  }, [lesson.id]);
  const keys = lesson.steps
    .flatMap(({ blocks }) =>
      blocks.flatMap((block) => (block.kind === 'note' && block.note === 'key' ? [block] : [])),
    )
    .slice(-MAX_KEY_POINTS);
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
