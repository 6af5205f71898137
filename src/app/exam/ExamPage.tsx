/** A topic's open exam questions with their model answers, or the list of topics. */
import type { ReactElement } from 'react';
import { course } from 'virtual:course';
import { exams } from 'virtual:exams';
import { Header } from '../shell/Header.tsx';
import { ProseView } from '../stop/ProseView.tsx';
import { useTitle } from '../workbench/hooks.ts';
import type { ExamQuestion } from './exam.ts';
import './exam.css';

const topics = course.topics.filter(({ id }) => Object.hasOwn(exams, id));

function Question({ question, answer, steps }: ExamQuestion): ReactElement {
  return (
    <li>
      <ProseView prose={question} />
      <details>
        <summary>Model answer</summary>
        <ProseView prose={answer} />
        <p className="exam-steps flow">
          Review:
          {steps.map(({ title, href }) => (
            <a key={href} href={href}>
              {title}
            </a>
          ))}
        </p>
      </details>
    </li>
  );
}

/** `name` is the id of a topic, or empty. */
export function ExamPage({ name }: { readonly name: string }): ReactElement {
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
        <p className="aside">
          Write your own answer first, as you would in an exam. Then compare it with the model answer.
        </p>
        {topic && (
          <ol className="exam-questions">
            {exams[topic.id]!.map((question, i) => (
              <Question key={i} {...question} />
            ))}
          </ol>
        )}
        <nav aria-label="Topics">
          {topic && <h2 className="label">Other topics</h2>}
          <ul className="exam-topics">
            {topics.map(
              ({ id, title }) =>
                id !== name && (
                  <li key={id}>
                    <a href={`#/exam/${id}`}>{title}</a>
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
