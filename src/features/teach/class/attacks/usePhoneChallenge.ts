/** Opens the room's challenge on a phone, and keeps the student's moves when the page reloads or the rule arrives. */
import { useEffect, useState } from 'react';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import {
  readLessonState,
  restoreLessonState,
  saveLessonState,
} from '../../../../playback/player/lesson-state.ts';
import { atAttempt } from '../../../../playback/player/task-positions.ts';
import { loadForLesson } from '../../../../app/course/loaded-lesson.ts';
import { keepState, recallState } from '../../../../app/shell/session-storage.ts';
import { isRuleTold, receivedChallenge, type SentChallenge } from './sent-challenge.ts';

/** Continues the attempt that is saved under `key`, and saves every further move. Returns a function that stops that. */
function resume(lessonPlayer: LessonPlayer, key: string): () => void {
  const { player } = lessonPlayer;
  const saved = recallState(key, (state) => readLessonState(state, 1))?.state;
  if (saved) restoreLessonState(lessonPlayer, { ...saved, playing: false });
  const { challenge, at } = player.task()!;
  // The lecturer has gone back to before the rule.
  if ('attack' in at.stage && !isRuleTold(challenge)) player.open(atAttempt(challenge, at, at.stage.attack));
  return player.store.subscribe((now, before) => {
    if (now.transitions !== before.transitions)
      keepState(key, { rev: 0, by: 'phone', state: saveLessonState(lessonPlayer) });
  });
}

interface OpenedChallenge {
  readonly trace: string;
  readonly lessonPlayer: LessonPlayer;
}

/** Undefined while it loads, and null if it cannot be played here. */
export function usePhoneChallenge(
  code: string,
  { id, trace }: SentChallenge,
): OpenedChallenge | null | undefined {
  const [opened, setOpened] = useState<OpenedChallenge | null>();
  useEffect(() => {
    let isCurrent = true;
    let close: (() => void) | undefined;
    receivedChallenge(trace, loadForLesson)
      .then((lessonPlayer) => {
        if (!isCurrent) return;
        const stopSaving = resume(lessonPlayer, `parley.attack.${code}.${id}`);
        close = () => {
          stopSaving();
          lessonPlayer.close();
        };
        setOpened({ trace, lessonPlayer });
      })
      .catch(() => isCurrent && setOpened(null));
    return () => {
      isCurrent = false;
      close?.();
    };
  }, [code, id, trace]);
  return opened;
}
