import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isLoopback } from '../../../playback/links/class-addresses.ts';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { challengeLink } from './challenge-link.ts';

const isPublished = (): boolean =>
  import.meta.env.MODE !== 'single' && location.protocol.startsWith('http') && !isLoopback(location.href);

/** The link to the current challenge, if a phone can open it. */
export function useChallengeLink(lessonPlayer: LessonPlayer): string | undefined {
  const challenge = useStore(lessonPlayer.player.store, () => lessonPlayer.player.task()?.challenge);
  const [found, setFound] = useState<{ readonly of: unknown; readonly link: string | undefined }>();
  useEffect(() => {
    let isCurrent = true;
    if (challenge && isPublished())
      challengeLink(lessonPlayer).then(
        (link) => isCurrent && setFound({ of: challenge, link }),
        // Without a network, the phones could not open it either.
        () => undefined,
      );
    return () => {
      isCurrent = false;
    };
  }, [lessonPlayer, challenge]);
  return found?.of === challenge ? found?.link : undefined;
}
