/** Chooses the timer that the action `timeout` fires. */
import type { Node, World } from '../../engine/world.ts';

/** While timers are paused it leaves the choice to the default, on which released lessons rely. */
export const firstRunning =
  (...names: readonly string[]) =>
  ({ held }: World, { timers }: Node): string | undefined =>
    held ? undefined : names.find((name) => name in timers);
