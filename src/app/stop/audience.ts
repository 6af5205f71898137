/** Tells a lesson player who is watching, so that the consequence of a fault follows although the script holds the timers. */
import { useEffect } from 'react';
import type { Audience, LessonPlayer, WhatIfGuide } from '../../playback/player/lesson-player-types.ts';

const loadGuide = async (): Promise<WhatIfGuide> =>
  (await import('../explanation/what-if-guide.ts')).WHAT_IF_GUIDE;

export const setAudience = ({ store }: LessonPlayer, audience: Audience): void =>
  store.setState({ audience, loadGuide });

/** The audience is a reader, unless the page is being presented. */
export function usePlayedFaults(lessonPlayer: LessonPlayer): void {
  useEffect(() => {
    if (lessonPlayer.store.getState().audience === 'nobody') setAudience(lessonPlayer, 'reader');
  }, [lessonPlayer]);
}
