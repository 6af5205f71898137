/** The presenter view of one lesson, in a window of its own. */
import { type ReactElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../course/lesson/lesson.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { type Route, writeRoute } from '../../playback/links/route.ts';
import type { SecondRun } from '../../playback/player/lesson-player.ts';
import { usePage } from '../controls/usePage.ts';
import { openLesson } from '../../stored/links/open-lesson.ts';
import { PageDialogs } from '../dialogs/PageDialogs.tsx';
import { PresenterView } from '../presentation/PresenterView.tsx';
import { keepAddress } from '../shell/address.ts';

export interface PresenterPageProps {
  readonly lesson: Lesson;
  readonly protocol: Protocol;
  readonly beside: SecondRun | undefined;
  readonly route: Extract<Route, { page: 'speaker' }>;
}

export function PresenterPage({ lesson, protocol, beside, route }: PresenterPageProps): ReactElement {
  const { session } = route;
  const [{ lessonPlayer }] = useState(() =>
    openLesson(lesson, protocol, beside, { ...route, page: 'lesson' }),
  );
  const { player } = lessonPlayer;
  const page = usePage(player);
  const here = lessonPlayer.playback.stops[useStore(lessonPlayer.store).stopIndex]!;
  const step = lesson.steps[here.step]!;
  useEffect(() => () => lessonPlayer.close(), [lessonPlayer]);

  // Keep the step in the URL, so that a reload works without the other window.
  useEffect(() => {
    const place = { lesson: lesson.id, step: step.id, stopNumber: here.stopNumber };
    return keepAddress(writeRoute({ page: 'speaker', session, ...place }));
  }, [lesson.id, step.id, here.stopNumber, session]);

  return (
    <>
      <PresenterView lessonPlayer={lessonPlayer} session={session} page={page} />{' '}
      <PageDialogs page={page} player={player} beside={lessonPlayer.beside} lesson={lessonPlayer} />
    </>
  );
}
