/** The handout of a lesson, or its lecture record. */
import { type ReactElement, useMemo } from 'react';
import type { LoadedLesson } from '../../../app/course/loaded-lesson.ts';
import { type Route, writeRoute } from '../../../playback/links/route.ts';
import { variantOf, handoutAddress } from './variant.ts';
import { handoutParts } from './handout-parts.tsx';
import { lessonHandout } from './lesson-handout.ts';
import { recordParts } from './record-parts.tsx';
import { isWhatIf, type RecordEntry, recordOf } from '../../../app/presentation/lecture-record.ts';
import { HandoutView } from './HandoutView.tsx';
import { useVariant } from './useVariant.ts';

type HandoutPageProps = LoadedLesson & { readonly route: Extract<Route, { page: 'handout' }> };

/** Removes repeated stops but keeps every what-if. */
function shownOnce(seen: readonly RecordEntry[]): readonly RecordEntry[] {
  return seen.filter((each, i) => isWhatIf(each) || seen.findIndex(({ hash }) => hash === each.hash) === i);
}

export function HandoutPage({ lesson, protocol, beside, route }: HandoutPageProps): ReactElement {
  const choice = useVariant(variantOf(route), (other) => handoutAddress(route.lesson, other));
  const { variant } = choice;
  const parts = useMemo(
    () =>
      route.seen
        ? recordParts(lesson, protocol.title, shownOnce(recordOf(lesson.id)))
        : handoutParts(lessonHandout({ lesson, protocol, beside }, variant), variant),
    [lesson, protocol, beside, variant, route.seen],
  );
  return (
    <HandoutView
      about={lesson}
      pending={parts}
      back={{ label: 'Back to the lesson', href: writeRoute({ page: 'lesson', lesson: route.lesson }) }}
      choice={route.seen ? undefined : choice}
      whenEmpty="You have not shown this lesson in this window yet. Step through it, then come back."
    />
  );
}
