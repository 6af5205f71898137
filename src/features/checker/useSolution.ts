/** Searches for solutions to the adversary game, for hints and comparison. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { DEFAULT_BOUNDS } from './logic/exhaustive/bounds.ts';
import type { Start } from './logic/search.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import type { Protocol } from '../../engine/protocol.ts';
import { openRun } from '../../playback/lab/open-run.ts';
import { quickSearch } from './search-store.ts';
import type { RunningSearch, PoolOutcome } from './search-pool.ts';

/** A run that reaches the goal. */
export interface Solution {
  readonly run: Run;
  /** The number of steps from the start of the search. */
  readonly length: number;
}

/** A search's outcome, with its solution if it found one. */
export interface SolutionResult {
  readonly solution: Solution | undefined;
  readonly result: PoolOutcome;
}

/** A low state limit keeps hints fast. */
const STATES = 400_000;

/** Runs one search at a time; a new request cancels the previous one. */
export function useSolution(
  protocol: Protocol,
  goal: string,
): {
  readonly isSearching: boolean;
  readonly ask: (start: Start, seconds: number, seed?: number) => Promise<SolutionResult | undefined>;
  readonly stop: () => void;
} {
  const [isSearching, setLooking] = useState(false);
  const active = useRef<RunningSearch>(undefined);
  const stop = useCallback(() => {
    const last = active.current;
    active.current = undefined;
    last?.cancel();
    setLooking(false);
  }, []);
  useEffect(
    () => () => {
      const last = active.current;
      active.current = undefined;
      last?.cancel();
    },
    [],
  );
  const ask = useCallback(
    async (start: Start, seconds: number, seed = 1): Promise<SolutionResult | undefined> => {
      stop();
      const pool = quickSearch({
        protocol: protocol.id,
        start,
        off: [],
        seek: [goal],
        search: 'both',
        elsewhere: false,
        keepsSeed: true,
        bounds: DEFAULT_BOUNDS,
        seed,
        seconds,
        states: STATES,
      });
      active.current = pool;
      setLooking(true);
      const result = await pool.done;
      if (active.current !== pool) return undefined;
      active.current = undefined;
      setLooking(false);
      const { found } = result;
      return {
        result,
        solution: found && {
          run: openRun(protocol, { protocol: protocol.id, ...found.start }).run,
          length: found.length,
        },
      };
    },
    [protocol, goal, stop],
  );
  return { isSearching, ask, stop };
}
