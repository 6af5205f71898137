/** Two labs under one playhead, so that two protocols can be compared under the same faults. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Action } from '../../engine/action.ts';
import { nextRequest } from './next-request.ts';
import { workloadOf } from './workload.ts';
import { latest, type Run } from '../../simulator/drivers/run.ts';
import { createPlayers, type Player, type PlayerRules } from '../player/player.ts';

export interface Pair {
  readonly left: Player;
  readonly right: Player;
  /** Whether actions on one side are applied to the other. */
  readonly store: StoreApi<{ readonly mirror: boolean }>;
  setMirror(on: boolean): void;
  /** Starts or stops the automatic requests of both runs. */
  setWorkload(isOn: boolean): void;
  /** Sends a request in each run, as one action. Returns whether either had a node that could. */
  sendRequest(): boolean;
}

/** Pairs two runs at virtual time `t` (default: the end of the left run). */
export function createPair(
  leftRun: Run,
  rightRun: Run,
  { t = latest(leftRun).world.now, ...rules }: { readonly t?: number } & Pick<PlayerRules, 'starts'> = {},
): Pair {
  const store = createStore(() => ({ mirror: true }));
  const counterparts = new WeakMap<Action, Action | undefined>();
  const players = createPlayers([leftRun, rightRun], {
    ...rules,
    isMirrored: () => store.getState().mirror,
    counterpartOf: (action) => counterparts.get(action),
  });
  const [left, right] = players as readonly [Player, Player];
  left.seek(t);
  return {
    ...{ left, right, store },
    setMirror: (mirror) => store.setState({ mirror }),
    setWorkload(isOn) {
      for (const player of players)
        player.store.setState({ workload: isOn ? workloadOf(player.protocol) : undefined });
      // The clock was set for the next event under the other workload.
      left.open(left.position());
    },
    sendRequest() {
      // The runs can differ in their clients and leaders, so each chooses its own.
      const [own, other] = players.map((player) => nextRequest(player.run(), player.moment().world));
      if (own) {
        counterparts.set(own, other);
        left.act(own);
      } else if (other) right.act(other);
      return (own ?? other) !== undefined;
    },
  };
}
