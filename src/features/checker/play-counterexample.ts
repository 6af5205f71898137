/** Plays a counterexample step by step, pausing long enough to read each narration. */
import type { Player } from '../../playback/player/player.ts';
import { uniformSchedule } from '../../playback/player/uniform-schedule.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { prefersReducedMotion } from '../../views/ui/reduced-motion.ts';
import { narrate } from '../../views/narration/narration.ts';

/** The longest animation of one step, in seconds. */
const MAX_ANIMATION_SECONDS = 1.4;

/** The pause after a step at speed 1, in ms: its limits, and the time per character of narration. */
const PAUSE_MS = { least: 650, most: 3_200, perCharacter: 22 };

function pauseAfter(player: Player, index: number): number {
  const event = eventAt(player.run().branch, index);
  const length = event ? narrate(player.protocol, event).happened.length : 0;
  const { speed } = player.store.getState();
  return Math.min(PAUSE_MS.least + length * PAUSE_MS.perCharacter, PAUSE_MS.most) / speed;
}

/**
 * Plays from one moment to another and returns a stop function. Seeking, playing or changing branch cancels
 * it. `done` is called however it ends.
 */
export function watch(player: Player, from: number, to: number, done?: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOurs = false;
  player.seekIndex(from);
  const { current } = player.store.getState();
  let at = from;

  const stop = (): void => {
    clearTimeout(timer);
    unsubscribe();
    done?.();
  };
  const arrive = (): void => {
    at += 1;
    if (at === to) stop();
    else timer = setTimeout(next, pauseAfter(player, at));
  };
  const next = (): void => {
    isOurs = true;
    if (prefersReducedMotion()) {
      player.seekIndex(at + 1);
      isOurs = false;
      arrive();
      return;
    }
    player.playOut(uniformSchedule(player.run().branch, player.head.t, at + 1, MAX_ANIMATION_SECONDS), () => {
      isOurs = false;
      // The user may have interrupted the animation.
      if (player.store.getState().index === at + 1) arrive();
      else stop();
    });
  };
  const unsubscribe = player.store.subscribe((state) => {
    const isElsewhere = state.current !== current || state.index < at || state.index > at + 1;
    if (isElsewhere || (!isOurs && (state.playing || state.index !== at))) stop();
  });
  timer = setTimeout(next, PAUSE_MS.least);
  return stop;
}
