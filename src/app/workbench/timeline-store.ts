/** Whether the reader has asked for a lesson's timeline. The choice carries over to the next lesson. */
import { createStore } from 'zustand/vanilla';

export const timelineStore = createStore<boolean>(() => false);

export const toggleTimeline = (): void => timelineStore.setState((isShown) => !isShown, true);

export const timelineCommand = (isShown: boolean): string => (isShown ? 'Hide timeline' : 'Show timeline');
