/** Seeking and stepping along the current branch. */
import { upcoming } from '../../simulator/drivers/run.ts';
import { indexAt, nextMessage } from '../../simulator/timeline/timeline.ts';
import type { Cursor } from './cursor.ts';
import type { Player } from './player-types.ts';
import type { Transport } from './transport.ts';

/** `start` is the index of the last moment of the scenario's opening script. */
export function createNavigation(
  { state, run, lineEnd, extendOne }: Cursor,
  { moveTo, halt, stop, ended }: Transport,
  start: number,
): Pick<Player, 'seek' | 'seekIndex' | 'stepEvent' | 'stepMessage' | 'toStart' | 'toEnd'> {
  function seekIndex(to: number): void {
    stop();
    const next = Math.min(Math.max(to, 0), lineEnd());
    moveTo(next, run().branch.moments[next]!.world.now);
  }

  return {
    seekIndex,
    seek(t) {
      stop();
      const next = upcoming(run(), state().workload);
      const furthest = next ? Math.max(ended(), next.at - 0.001) : ended();
      const to = Math.min(Math.max(t, 0), furthest);
      moveTo(indexAt(run().branch, to), to);
    },
    stepEvent(direction) {
      halt();
      if (direction === 1 && state().index === lineEnd() && !extendOne()) return;
      seekIndex(state().index + direction);
    },
    stepMessage(direction) {
      halt();
      if (direction === -1) {
        seekIndex(nextMessage(run().branch, state().index, -1) ?? 0);
        return;
      }
      let next = nextMessage(run().branch, state().index, 1);
      for (let tries = 0; next === undefined && tries < 200 && extendOne(); tries++)
        next = nextMessage(run().branch, lineEnd() - 1, 1);
      seekIndex(next ?? lineEnd());
    },
    toStart() {
      seekIndex(state().index > start ? start : 0);
    },
    toEnd() {
      seekIndex(lineEnd());
    },
  };
}
