/** The page at `#/end`: a lesson's summary, in the edition whose task has the moves in the address. */
import { type ReactElement, useCallback, useState } from 'react';
import type { TaskMoves } from '../../playback/links/pages.ts';
import type { RouteOf } from '../../playback/links/route.ts';
import { LoadFailureNotice, Loading } from '../../views/ui/lazy.tsx';
import type { LoadedLesson } from '../course/loaded-lesson.ts';
import { useAsync } from '../shell/useAsync.ts';
import { acceptsLink, editionFor } from '../../stored/links/task-edition.ts';
import { SummaryPage } from './SummaryPage.tsx';
import { lessonIn } from '../course/load-lesson.ts';

export function EndPage({
  route,
  ...loaded
}: LoadedLesson & { readonly route: RouteOf<'end'> }): ReactElement {
  const { lesson: id, moves } = route;
  const [link] = useState(() => moves && !acceptsLink(loaded, moves) && { id, moves, loaded });
  return link ? <EarlierSummary {...link} /> : <SummaryPage {...loaded} />;
}

interface EarlierSummaryProps {
  /** The lesson's id in the address, which may be a former one. */
  readonly id: string;
  readonly moves: TaskMoves;
  readonly loaded: LoadedLesson;
}

function EarlierSummary({ id, moves, loaded }: EarlierSummaryProps): ReactElement {
  const { value, error } = useAsync(
    useCallback(() => editionFor(moves, { loaded }, (release) => lessonIn(id, release)), [id, moves, loaded]),
  );
  if (value) return <SummaryPage {...value.loaded} />;
  return error === undefined ? (
    <Loading />
  ) : (
    <main id="main">
      <LoadFailureNotice />
    </main>
  );
}
