/** A player's position: the current branch and moment, kept in a store. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Run, tick } from '../../simulator/drivers/run.ts';
import type { Moment } from '../../simulator/timeline/timeline.ts';
import type { PlayerState } from './player-types.ts';

/** The most moments on one branch, to limit memory use. */
export const LONGEST = 400_000;

/** Reads and moves the position, independently of any clock. */
export interface Cursor {
  readonly store: StoreApi<PlayerState>;
  readonly state: () => PlayerState;
  readonly run: () => Run;
  readonly moment: () => Moment;
  /** The index of the last moment on the current branch. */
  readonly lineEnd: () => number;
  /** Moves to a moment, simulating up to it if necessary. */
  readonly show: (index: number) => void;
  /** Simulates one more event. Returns false if none is due or the branch is full. */
  readonly extendOne: () => boolean;
}

export function createCursor(first: Run, index: number): Cursor {
  const store = createStore<PlayerState>(() => ({
    runs: [first],
    current: 0,
    index,
    playing: false,
    speed: 1,
    version: 0,
    notice: undefined,
  }));
  store.subscribe((now, before) => {
    const hasMoved = now.playing || now.index !== before.index || now.current !== before.current;
    if (now.why !== undefined && hasMoved) store.setState({ why: undefined });
  });
  const state = () => store.getState();
  const run = (): Run => state().runs[state().current]!;
  const moment = (): Moment => run().branch.moments[state().index]!;
  const lineEnd = (): number => run().branch.moments.length - 1;

  function show(next: number): void {
    while (next > lineEnd() && extendOne());
    if (next !== state().index) store.setState({ index: next, version: state().version + 1 });
  }

  function extendOne(): boolean {
    if (lineEnd() + 1 >= LONGEST) return false;
    return tick(run(), Infinity, state().workload) !== undefined;
  }

  return { store, state, run, moment, lineEnd, show, extendOne };
}
