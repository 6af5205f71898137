/** The lecturer's starting point, at `#/teach`. */
import type { ReactElement, ReactNode } from 'react';
import { hasClassServer } from '../../shell/class-server.ts';
import { EXERCISE_TITLES } from '../../shell/exercises.ts';
import { Header } from '../../shell/Header.tsx';
import { useTitle } from '../../parts/workbench/hooks.ts';
import { FeaturedDemos } from './FeaturedDemos.tsx';
import { LessonTools } from './LessonTools.tsx';
import './teach.css';

interface TopicProps {
  readonly title: string;
  readonly links: Readonly<Record<string, string>>;
  readonly children: ReactNode;
}

function Topic({ title, links, children }: TopicProps): ReactElement {
  return (
    <section>
      <h2>{title}</h2>
      {children}
      <p className="flow">
        {Object.entries(links).map(([name, href]) => (
          <a key={name} className="button button-default" href={href}>
            {name}
          </a>
        ))}
      </p>
    </section>
  );
}

export function TeachPage(): ReactElement {
  useTitle('Teach');
  return (
    <>
      <Header section="Teach" />
      <main id="main" className="teach">
        <h1>Teach with Parley</h1>
        <FeaturedDemos />
        <LessonTools />
        <div className="teach-topics">
          <Topic title="Your own slides" links={{ 'Import a PDF': '#/lectures' }}>
            <p>
              Bring the slides that you already have. Parley suggests where demonstrations fit, and you add
              your own questions for the class.
            </p>
          </Topic>
          <Topic title="Ready-made lectures" links={{ 'Open the lectures': '#/lectures' }}>
            <p>
              Present a whole lecture as it is, or edit a copy. Each has a presenter view with notes and a
              timer.
            </p>
          </Topic>
          <Topic title="Voting" links={hasClassServer() ? { 'Join a room as a student': '#/join' } : {}}>
            <p>
              At any question, count hands with the number keys. Press V for a second round after a
              discussion, and I for the results.
            </p>
            <p>
              To vote by phone, press U while you present.{' '}
              {hasClassServer() ? 'That opens a room.' : 'It shows how to start the server that phones need.'}
            </p>
          </Topic>
          <Topic
            title="Assignments"
            links={{ 'Create an assignment': '#/assign', 'Collect results': '#/assign/results' }}
          >
            <p>
              Export a lesson, a lecture or a problem set as a SCORM package for your learning management
              system, or as a single page that works offline.
            </p>
          </Topic>
          <Topic
            title="Handouts"
            links={{ 'Make a worksheet': '#/practice/worksheet', 'Protocol summaries': '#/reference' }}
          >
            <p>
              Every lesson and lecture has a printable handout. Worksheets come in several versions, with
              answer keys.
            </p>
          </Topic>
          <Topic title="Writing" links={{ 'Write a lesson': '#/write' }}>
            <p>
              Write a lesson in Markdown, beside a live preview. The simulation checks every claim and every
              answer.
            </p>
          </Topic>
          {EXERCISE_TITLES.raft && (
            <Topic title="Programming exercises" links={{ [EXERCISE_TITLES.raft]: '#/build/raft' }}>
              <p>
                Students write Raft or Paxos, and <code>parley check</code> grades the archive from Moodle or
                Canvas.
              </p>
              <p>
                To hide the solutions on your own site, set <code>"referenceSolutions": false</code> in{' '}
                <code>parley.json</code>. See Parley’s <code>docs/grading.md</code>.
              </p>
            </Topic>
          )}
        </div>
      </main>
    </>
  );
}
