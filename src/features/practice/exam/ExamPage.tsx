/** A topic's open exam questions with their model answers, or the list of topics. */
import type { ReactElement } from 'react';
import { course } from 'virtual:course';
import { exams } from 'virtual:exams';
import { Header } from '../../../app/shell/Header.tsx';
import { ProseView } from '../../../app/stop/ProseView.tsx';
import { useTitle } from '../../../app/workbench/hooks.ts';
import { type ExamSource, type ExamQuestion, needsOptionalMaterial } from './exam.ts';
import { Revision } from './Revision.tsx';
import { mistakesIn } from '../../../app/course/answers.ts';
import { corePath, lessonsOnPath } from '../../../course/lesson/course/order.ts';
import { plural } from '../../../engine/words.ts';
import './exam.css';

const topics = course.topics.filter(({ id }) => Object.hasOwn(exams, id));
const core = lessonsOnPath(corePath(course));

const reveal = (item: HTMLElement | null): void => item?.scrollIntoView();

const MistakeCount = ({ count }: { readonly count: number }): ReactElement | null =>
  count > 0 ? <span className="detail">{plural(count, 'mistake')}</span> : null;

const stepLinks = (steps: readonly ExamSource[]): readonly ReactElement[] =>
  steps.map(({ title, href }) => (
    <a key={href} href={href}>
      {title}
    </a>
  ));

function Question({ isWanted, ...asked }: ExamQuestion & { readonly isWanted: boolean }): ReactElement {
  const { question, answer, steps } = asked;
  return (
    <li ref={isWanted ? reveal : undefined}>
      {needsOptionalMaterial(asked, core) && (
        <p className="exam-optional flow">
          This question needs optional material:
          {stepLinks(steps)}
        </p>
      )}
      <ProseView prose={question} />
      <details open={isWanted}>
        <summary>Model answer</summary>
        <ProseView prose={answer} />
        <p className="exam-steps flow">
          Review:
          {stepLinks(steps)}
        </p>
      </details>
    </li>
  );
}

/** `name` is the id of a topic, or empty. `question` is the number of the one to show. */
export function ExamPage({
  name,
  question: wanted,
}: {
  readonly name: string;
  readonly question?: number | undefined;
}): ReactElement {
  const topic = topics.find(({ id }) => id === name);
  const title = topic ? `Exam questions: ${topic.title}` : 'Exam questions';
  useTitle(title);
  return (
    <>
      <Header section="Practice" crumbs={['Exam questions']} />
      <main className="exam" id="main">
        <h1>{title}</h1>
        {!topic && name !== '' && (
          <p role="alert">There is no topic called “{name.slice(0, 40)}”. Choose one below.</p>
        )}
        {topic && <Revision key={topic.id} topic={topic} isSkipped={wanted !== undefined} />}
        <p className="aside">
          {topic
            ? 'Write your own answer first, as you would in an exam. Then compare it with the model answer.'
            : 'Choose a topic. Each has the key points of its lessons, your mistakes, and questions with model answers.'}
        </p>
        {topic && (
          <ol className="exam-questions">
            {exams[topic.id]!.map((question, i) => (
              <Question key={i} {...question} isWanted={i + 1 === wanted} />
            ))}
          </ol>
        )}
        <nav aria-label="Topics">
          {topic && <h2 className="label">Other topics</h2>}
          <ul className="exam-topics">
            {topics.map(
              ({ id, title, lessons }) =>
                id !== name && (
                  <li key={id}>
                    <a href={`#/exam/${id}`}>{title}</a> <MistakeCount count={mistakesIn(lessons).length} />
                  </li>
                ),
            )}
          </ul>
        </nav>
        <p className="exam-more">
          For exercises that are checked as you go, see the <a href="#/practice">practice problems</a>.
        </p>
      </main>
    </>
  );
}
