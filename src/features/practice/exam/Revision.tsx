/** What to revise before an exam on a topic: the student's mistakes, and the key points of its lessons. */
import { type ReactElement, type ReactNode, useCallback, useState } from 'react';
import { lessons } from 'virtual:lessons';
import type { CourseTopic, LessonCard } from '../../../course/lesson/course/catalog.ts';
import { keyPointsOf, type Lesson } from '../../../course/lesson/lesson.ts';
import { plural } from '../../../engine/words.ts';
import { LoadFailureNotice, Loading } from '../../../views/ui/lazy.tsx';
import { answersIn, mistakesIn } from '../../../app/course/answers.ts';
import { InlineText, ProseView } from '../../../app/stop/ProseView.tsx';
import { useAsync } from '../../../app/shell/useAsync.ts';
import { stepHref } from '../../../app/course/step-link.ts';

interface ByLessonProps {
  readonly cards: readonly LessonCard[];
  readonly itemsOf: (lesson: Lesson) => readonly ReactElement[];
}

function ByLesson({ cards, itemsOf }: ByLessonProps): ReactNode {
  const { value: loaded, error } = useAsync(
    useCallback(() => Promise.all(cards.map(({ id }) => lessons[id]!.load())), [cards]),
  );
  if (!loaded) return error === undefined ? <Loading /> : <LoadFailureNotice />;
  return loaded.map(({ lesson }) => {
    const items = itemsOf(lesson);
    return (
      items.length > 0 && (
        <section key={lesson.id}>
          <h2>{lesson.title}</h2>
          <ul className="points">{items}</ul>
        </section>
      )
    );
  });
}

/** Loads its lessons only when it is opened. */
function Folded({
  title,
  startsOpen,
  ...list
}: ByLessonProps & { readonly title: string; readonly startsOpen: boolean }): ReactElement {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen && <ByLesson {...list} />}
    </details>
  );
}

const missedQuestions = (lesson: Lesson): readonly ReactElement[] =>
  answersIn(lesson)
    .filter(([, { right }]) => !right)
    .map(([{ name, step, prediction }]) => (
      <li key={name}>
        <InlineText text={prediction.question} />{' '}
        <a href={stepHref(lesson, lesson.steps[step]!)}>{lesson.steps[step]!.title}</a>
      </li>
    ));

const keyPoints = (lesson: Lesson): readonly ReactElement[] =>
  lesson.steps.flatMap((step) =>
    keyPointsOf([step]).map(({ line, prose }) => (
      <li key={line}>
        <ProseView prose={prose} />
        <a href={stepHref(lesson, step)}>{`${step.isOptional ? 'Go deeper: ' : ''}${step.title}`}</a>
      </li>
    )),
  );

interface RevisionProps {
  readonly topic: CourseTopic;
  /** The page opens at a question further down, which the mistakes would push away as they load. */
  readonly isSkipped: boolean;
}

/** The key points start folded, because they answer some of the exam questions. */
export function Revision({ topic, isSkipped }: RevisionProps): ReactElement {
  const [{ count, missed, listed }] = useState(() => ({
    count: mistakesIn(topic.lessons).length,
    missed: topic.lessons.filter((card) => mistakesIn([card]).length > 0),
    listed: topic.lessons.filter(({ isSpecialist }) => !isSpecialist),
  }));
  return (
    <div className="exam-revision">
      <Folded title="Key points" startsOpen={false} cards={listed} itemsOf={keyPoints} />
      {count > 0 && (
        <>
          <Folded
            title={`Your mistakes (${count})`}
            startsOpen={!isSkipped}
            cards={missed}
            itemsOf={missedQuestions}
          />
          <a
            className="button button-primary"
            href={`#/again/${topic.id}`}
          >{`Retry ${plural(count, 'question')}`}</a>
        </>
      )}
    </div>
  );
}
