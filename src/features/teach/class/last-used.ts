/** Which presentation the phones follow. All tabs share the room, and only the one that was used last may publish. */
import { useEffect } from 'react';
import { createStore, useStore } from 'zustand';
import type { LessonPlayer } from '../../../playback/player/lesson-player.ts';
import { currentSession } from '../../../app/presentation/session-id.ts';
import { recall, remember } from '../../../app/shell/local-storage.ts';

const NAME = 'class-presentation';

/** Assistive technology clicks without a key or a pointer. */
const USES = ['keydown', 'pointerdown', 'click'] as const;

/**
 * A projector and its presenter view have the same id, and a reload keeps it. The session alone would not do, because
 * a duplicated tab inherits it.
 */
export const presentationId = ({ lesson }: LessonPlayer): string => `${currentSession() ?? ''} ${lesson.id}`;

/** Read from storage each time, because a tab in the background may hear of a change late. */
export const lastUsed = (): string | undefined => recall(NAME, (value) => typeof value === 'string');

const lastUsedStore = createStore(lastUsed);

addEventListener('storage', ({ key }) => key === `parley.${NAME}` && lastUsedStore.setState(lastUsed()));

export const useIsLastUsed = (lessonPlayer: LessonPlayer): boolean =>
  useStore(lastUsedStore) === presentationId(lessonPlayer);

/** Takes over the phones when this window opens in view, gets the focus or is operated. No timer or reconnection does. */
export function useTakeOver(lessonPlayer: LessonPlayer, isEnabled = true): void {
  useEffect(() => {
    if (!isEnabled) return undefined;
    const takeOver = (): void => {
      const id = presentationId(lessonPlayer);
      if (id !== lastUsed()) remember(NAME, id);
      lastUsedStore.setState(id);
    };
    if (!document.hidden) takeOver();
    addEventListener('focus', takeOver);
    for (const type of USES) addEventListener(type, takeOver, true);
    return () => {
      removeEventListener('focus', takeOver);
      for (const type of USES) removeEventListener(type, takeOver, true);
    };
  }, [lessonPlayer, isEnabled]);
}
