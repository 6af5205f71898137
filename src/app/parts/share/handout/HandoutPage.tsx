/** The handout of a lesson, or its lecture record. */
import { type ReactElement, useMemo, useState } from 'react';
import { playbackOf } from '../../../../course/lesson/playback/recent-playbacks.ts';
import { narratedMoves } from '../../stop/narrated-moves.ts';
import { useTitle } from '../../workbench/hooks.ts';
import type { LoadedLesson } from '../../course/loaded-lesson.ts';
import { type Route, writeRoute } from '../../../../playback/links/route.ts';
import { lessonParts } from './lesson-parts.tsx';
import { recordParts } from './record-parts.tsx';
import { isWhatIf, type RecordEntry, recordOf } from './lecture-record.ts';
import { HandoutView } from './HandoutView.tsx';
import { useDrawings } from './useDrawings.ts';

type HandoutPageProps = LoadedLesson & { readonly route: Extract<Route, { page: 'handout' }> };

/** Removes repeated stops but keeps every what-if. */
function shownOnce(seen: readonly RecordEntry[]): readonly RecordEntry[] {
  return seen.filter((each, i) => isWhatIf(each) || seen.findIndex(({ hash }) => hash === each.hash) === i);
}

export function HandoutPage(props: HandoutPageProps): ReactElement {
  const { lesson, protocol, beside, route } = props;
  const { notes } = route;
  useTitle(`${lesson.title} · ${route.seen ? 'Lecture record' : notes ? 'Lecturer’s copy' : 'Handout'}`);
  const [seen] = useState(() => (route.seen ? shownOnce(recordOf(lesson.id)) : undefined));
  const { drawings, all, failed } = useDrawings(props, seen);
  const isWhole = drawings.length === all;
  const moves = useMemo(() => {
    const { stops, branch } = playbackOf(lesson, protocol, beside?.protocol);
    return narratedMoves(stops, { protocol, branch });
  }, [lesson, protocol, beside]);
  const parts = useMemo(
    () =>
      isWhole
        ? seen
          ? recordParts(lesson, protocol.title, seen, drawings)
          : lessonParts(lesson, protocol.title, drawings, notes, moves)
        : [],
    [isWhole, seen, lesson, protocol, drawings, notes, moves],
  );
  return (
    <HandoutView
      about={lesson}
      parts={parts}
      progress={{ drawn: drawings.length, all, failed }}
      back={{ label: 'Back to the lesson', href: writeRoute({ page: 'lesson', lesson: route.lesson }) }}
      notes={notes}
      variantAddress={route.seen ? undefined : (withNotes) => writeRoute({ ...route, notes: withNotes })}
      whenEmpty="You have not shown this lesson in this window yet. Step through it, then come back."
    />
  );
}
