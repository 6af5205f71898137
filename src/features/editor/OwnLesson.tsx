/** Opens a user's lesson, or one embedded in the file, after checking all its claims. */
import { type ReactElement, useEffect, useState } from 'react';
import { Loading } from '../../views/ui/lazy.tsx';
import { type LoadedLesson, withRuns } from '../../app/course/loaded-lesson.ts';
import { LESSON_NOT_FOUND, ownLesson } from '../../app/own-lessons/own-lessons.ts';
import { createLessonChecker } from './lesson-checker.ts';
import type { CheckOutcome } from './check-text.ts';
import { NoticePage } from '../../app/workbench/NoticePage.tsx';

export interface OwnLessonPageProps {
  readonly id: string;
  readonly page: (loaded: LoadedLesson) => ReactElement;
}

type Found =
  | { readonly is: 'here'; readonly loaded: LoadedLesson }
  | { readonly is: 'broken'; readonly outcome: CheckOutcome }
  | { readonly is: 'unavailable' }
  | { readonly is: 'none' };

const HEADINGS = {
  broken: 'This lesson has errors',
  unavailable: 'This lesson could not be opened',
  none: 'Page not found',
};

/** The editor lists the rest. */
const MAX_SHOWN = 8;

/** Renders the lesson's page, or its errors. */
export function OwnLessonPage({ id, page }: OwnLessonPageProps): ReactElement {
  const [found, setFound] = useState<Found>();
  useEffect(() => {
    let isCurrent = true;
    const checker = createLessonChecker();
    void open(id, checker.check).then((opened) => {
      if (isCurrent) setFound(opened);
    });
    return () => {
      isCurrent = false;
      checker.close();
    };
  }, [id]);
  if (!found) return <Loading />;
  if (found.is === 'here') return page(found.loaded);
  const problems = found.is === 'broken' ? found.outcome.problems : [];
  return (
    <NoticePage title={HEADINGS[found.is]}>
      {found.is === 'none' && <p role="alert">{LESSON_NOT_FOUND}</p>}
      {found.is === 'unavailable' && (
        <p role="alert">A part of Parley did not load. Check your connection, and reload the page.</p>
      )}
      {problems.length > 0 && (
        <ul className="points" role="alert">
          {problems.slice(0, MAX_SHOWN).map(({ line, message, hint }, i) => (
            <li key={i}>
              {`line ${line}`}: {message}
              {hint !== undefined && <em> {hint}</em>}
            </li>
          ))}
        </ul>
      )}
      <p>
        <a href={found.is === 'none' ? '#/write' : `#/write/${id}`}>
          {found.is === 'none' ? 'Go to your lessons' : 'Open it in the editor'}
        </a>
      </p>
    </NoticePage>
  );
}

async function open(
  id: string,
  check: (text: string) => Promise<CheckOutcome | undefined>,
): Promise<Found | undefined> {
  const own = await ownLesson(id);
  if (!own) return { is: 'none' };
  const outcome = await check(own.markdown);
  if (!outcome) return undefined;
  const { lesson, problems, isUnchecked } = outcome;
  if (isUnchecked) return { is: 'unavailable' };
  if (!lesson || problems.length > 0) return { is: 'broken', outcome };
  // The address names this browser's copy. Answers and grades use the id in the text, which every copy shares.
  const loaded = await withRuns({ ...lesson, id, identity: `own-${lesson.id}` }).catch(() => undefined);
  return loaded ? { is: 'here', loaded } : { is: 'unavailable' };
}
