/** The home page: an interactive cluster above the course. */
import { type ReactElement, useEffect, useState } from 'react';
import type { Protocol } from '../../engine/protocol.ts';
import { corePath, lessonsOf, lessonsOnPath, listedCourse } from '../../course/lesson/course/order.ts';
import type { LearningPath } from '../../course/lesson/course/topics.ts';
import { course } from 'virtual:course';
import { Button } from '../../views/ui/Button.tsx';
import { ThemeButton } from '../../app/shell/Header.tsx';
import { Navigation } from '../../app/shell/Navigation.tsx';
import { OfflineSection } from './OfflineSection.tsx';
import { useTitle } from '../../app/workbench/hooks.ts';
import { choosePath, chosenPath } from '../../app/course/learning-path.ts';
import { allProgress } from '../../app/course/progress.ts';
import { storedTasks } from '../../app/course/solved-tasks.ts';
import { mistakesIn } from '../../app/course/answers.ts';
import { CourseSection } from './CourseSection.tsx';
import { ProgressControls } from './ProgressControls.tsx';
import { resumption } from './resume.ts';
import { lazyPart } from '../../views/ui/lazy.tsx';
import { Featured } from './Featured.tsx';
import { searchStore } from '../../app/shell/search-store.ts';
import { LabSection } from './LabSection.tsx';
import { DemoCluster } from './DemoCluster.tsx';
import { BUILD_PAGES } from '../../features/search/pages.ts';
import { EXERCISE_TITLES } from '../../app/shell/exercises.ts';
import './home.css';

const FinishedPath = lazyPart(async () => (await import('./FinishedPath.tsx')).FinishedPath);

interface HomePageProps {
  readonly protocol: Protocol;
  /** Opens at the list of lessons. */
  readonly isAtCourse: boolean;
}

export function HomePage({ protocol, isAtCourse }: HomePageProps): ReactElement {
  useTitle('');
  useEffect(() => {
    const list = isAtCourse ? document.getElementById('course') : null;
    list?.scrollIntoView();
    list?.focus({ preventScroll: true });
  }, [isAtCourse]);
  const [progress, setProgress] = useState(allProgress);
  const [mistakes, setMistakes] = useState(() => mistakesIn(lessonsOf(course)));
  const [path, setPath] = useState(() => chosenPath(course));
  const follow = (chosen: LearningPath): void => {
    choosePath(chosen.id);
    setPath(chosen);
  };
  const recollect = (): void => {
    setProgress(allProgress());
    setPath(chosenPath(course));
    setMistakes(mistakesIn(lessonsOf(course)));
  };
  const { next, finished } = resumption(course, path, progress);
  const [listed] = useState(() => listedCourse(course));
  const first = lessonsOnPath(corePath(course))[0]!;

  return (
    <div className="home">
      <header className="home-header">
        <a className="header-name" href="#/">
          Parley
        </a>
        <Navigation />
        <div className="home-tools">
          <Button icon="search" kbd="Ctrl K" onClick={() => searchStore.setState(true)}>
            Search
          </Button>
          <ThemeButton />
        </div>
      </header>
      <main id="main">
        <section className="hero stack" aria-label="Welcome">
          <div className="hero-words">
            <h1>Watch distributed systems agree.</h1>
            <p className="hero-lead">
              Real protocols, running in your browser. Crash the leader, split the network, lose a message,
              and see exactly which rule saves the day.
            </p>
            <div className="hero-buttons flow">
              {finished && <FinishedPath path={finished} />}
              {next && (
                <a
                  className={`button button-${finished ? 'default' : 'primary'} button-large`}
                  href={`#/lesson/${next.id}`}
                >
                  Continue with “{next.title}”
                </a>
              )}
              {!finished && next?.id !== first && !progress[first]?.done && (
                <a
                  className={`button button-${next ? 'default' : 'primary'} button-large`}
                  href={`#/lesson/${first}`}
                >
                  Start the course
                </a>
              )}
              <a className="button button-default button-large" href="#/lesson/raft-one-leader/rivals">
                Break Raft
              </a>
              <a className="button button-default button-large" href="#/puzzles/three-crowns">
                Try a puzzle
              </a>
            </div>
            {mistakes.length > 0 && (
              <p className="hero-again flow">
                <span>
                  <b>{`${['', 'One', 'Two', 'Three'][mistakes.length] ?? mistakes.length} to review.`}</b>{' '}
                  Retry the questions that you missed.
                </span>
                <a className="button button-default" href="#/again">
                  Start review
                </a>
              </p>
            )}
          </div>
          <DemoCluster protocol={protocol} />
        </section>
        <Featured lessons={lessonsOf(course)} />
        <CourseSection course={listed} {...{ progress, mistakes, next, path }} onPath={follow}>
          <ProgressControls
            hasAny={Object.keys({ ...progress, ...storedTasks().entries }).length > 0}
            onChange={recollect}
          />
        </CourseSection>
        <LabSection />
        <BuildSection />
      </main>
      <footer className="home-footer">
        <p>
          Everything here runs on your machine. Nothing is sent anywhere. <a href="#/notices">Licenses</a>
          {' · '}
          <a href="#/accessibility">Accessibility</a>
          {document.getElementById('parley-pages') && (
            <>
              {' · '}
              <a href="learn/">Lessons as articles</a>
            </>
          )}
        </p>
        <OfflineSection />
      </footer>
    </div>
  );
}

/** The home page's links to the programming exercises. */
function BuildSection(): ReactElement | null {
  if (Object.keys(EXERCISE_TITLES).length === 0) return null;
  return (
    <section className="home-lab inverted" aria-labelledby="build-title">
      <header>
        <h2 id="build-title">Build it</h2>
        <p className="aside">Write the protocol yourself, and watch the run that breaks it.</p>
      </header>
      <ul className="home-doors">
        {BUILD_PAGES.map(({ title, says, href }) => (
          <li key={title}>
            <a href={href}>
              <b>{title}</b>
              <span>{says}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
