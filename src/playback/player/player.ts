/** Assembles a player, through which the interface plays, steps, seeks and branches a run. */
import { latest, type Run } from '../../simulator/drivers/run.ts';
import type { World } from '../../engine/world.ts';
import { createBranching } from './branching.ts';
import { createCursor } from './cursor.ts';
import { createNavigation } from './navigation.ts';
import type { Player } from './player-types.ts';
import { createTransport } from './transport.ts';

export type { Player, PlayerState } from './player-types.ts';

/** Playback speed multipliers. */
export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8] as const;

/**
 * Creates a player at moment `index` (default: the end). `beside` returns the latest state of a paired run,
 * whose pending events keep playback going. `start` is the last moment of the scenario's script.
 */
export function createPlayer(
  first: Run,
  index = latest(first).index,
  beside?: () => World,
  start = 0,
): Player {
  const cursor = createCursor(first, index);
  const transport = createTransport(cursor, beside);
  const { store, run, moment } = cursor;
  return {
    protocol: first.protocol,
    store,
    head: transport.clock,
    run,
    moment,
    ...transport.controls,
    ...createNavigation(cursor, transport, start),
    ...createBranching(cursor, transport),
    dismissNotice() {
      store.setState({ notice: undefined });
    },
    close: transport.stop,
  };
}
