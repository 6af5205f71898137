/** The questions below a slide or page, as far as the reader has come. */
import { type ReactElement, useEffect, useRef } from 'react';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { Question } from '../../../../app/stop/Question.tsx';
import { useStopView } from '../../../../app/stop/useStopView.ts';

export function ItemQuestions({ lessonPlayer }: { readonly lessonPlayer: LessonPlayer }): ReactElement {
  const { revealed, question: current } = useStopView(lessonPlayer);
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    box.current!.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }, [current?.key, current?.state]);
  return (
    <div ref={box} className="lecture-questions">
      {revealed.map(
        ({ question, isCurrent }) =>
          question && <Question key={question.key} {...{ question, lessonPlayer }} isNow={isCurrent} />,
      )}
    </div>
  );
}
