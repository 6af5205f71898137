/** Assembles the players through which the interface plays, steps, seeks and changes a run, or the two of a comparison. */
import { latest, type Run, upcoming } from '../../simulator/drivers/run.ts';
import { batch } from './batch.ts';
import { createController } from './controller.ts';
import { createCursor, type Cursor } from './cursor.ts';
import { createNavigation } from './navigation.ts';
import type { Player, PlayerRules } from './player-types.ts';
import { invitationAt } from './script-positions.ts';

export type { Player, PlayerRules, PlayerState } from './player-types.ts';

/** Playback speed multipliers. */
export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8] as const;

/** Creates a player at moment `index` (default: the end). */
export const createPlayer = (run: Run, index = latest(run).index, rules: PlayerRules = {}): Player =>
  createPlayers([run], rules, [index])[0]!;

function switchBranch({ store, state }: Cursor, run: Run): void {
  const { runs, version } = state();
  store.setState({ current: runs.indexOf(run), index: 0, version: version + 1, why: undefined });
}

/** One player for each run. They share a clock, a position and a history. */
export function createPlayers(
  runs: readonly Run[],
  rules: PlayerRules,
  indexes = runs.map((run) => latest(run).index),
): readonly Player[] {
  const { script } = rules;
  const cursors = runs.map((run, side) => createCursor(run, indexes[side]!, script ? 'resting' : 'lab'));
  const { controls, transport, shown, consider, partners } = createController(cursors, rules);
  const { dispatch, position } = controls;

  /** Moving along the timeline changes the moments, and the transition then finds the mode that fits them. */
  const browsing =
    <Args extends readonly unknown[]>(kind: 'pause' | 'stop', move: (...args: Args) => void) =>
    (...args: Args): void =>
      batch(() => {
        transport.stop();
        if (!controls.task()) move(...args);
        if (kind === 'pause') keepToVisibleMoments();
        dispatch({ kind });
      });

  function keepToVisibleMoments(): void {
    const last = rules.lastVisibleMoment?.() ?? Infinity;
    const { fork, index } = position().tracks[0]!;
    if (fork === undefined && index > last && !controls.task())
      transport.moveTo(last, runs[0]!.branch.moments[last]!.world.now);
  }

  function stepping(step: Player['stepEvent']): Player['stepEvent'] {
    const stepInRun = browsing('pause', (direction: 1 | -1) => {
      const isAtEnd = shown().every(({ state, lastIndex }) => state().index === lastIndex());
      if (script && direction === 1 && isAtEnd && shown().some(({ run }) => upcoming(run())))
        dispatch({ kind: 'run-on' });
      step(direction);
    });
    return (by) => (controls.task() ? void dispatch({ kind: 'step', by }) : stepInRun(by));
  }

  return cursors.map((cursor, side): Player => {
    const { store, state, run, moment } = cursor;
    const navigation = createNavigation(cursor, shown, transport, rules.starts?.[side] ?? 0);
    const goTo = browsing<Parameters<Player['goTo']>>('stop', (branch, index = Infinity) => {
      const target = state().runs[branch];
      if (!target) return;
      const partner = partners.get(target);
      switchBranch(cursor, target);
      if (partner && shown()[1]) switchBranch(cursors[1]!, partner);
      // The mode says whether the second run may grow, so it has to fit the branches before that run follows.
      cursor.show(Math.min(index, latest(target).index));
      dispatch({ kind: 'stop' });
      navigation.seekIndex(index);
    });
    const player: Player = {
      ...controls,
      ...{ store, run, moment, goTo },
      get protocol() {
        const { protocol } = state().runs[0]!;
        return rules.present?.(protocol, side) ?? protocol;
      },
      seek: browsing('pause', navigation.seek),
      seekIndex: browsing('stop', navigation.seekIndex),
      toStart: browsing('pause', navigation.toStart),
      toEnd: browsing('pause', navigation.toEnd),
      stepEvent: stepping(navigation.stepEvent),
      stepMessage: stepping(navigation.stepMessage),
      act(...actions) {
        rules.onAct?.(player, ...actions);
        return !rules.onAct && dispatch({ kind: 'act', side, actions });
      },
      accepts: (action) => consider({ kind: 'act', side, actions: [action] }).to !== undefined,
      adopt: (adopted, index) =>
        batch(() => {
          store.setState({ runs: [...state().runs, adopted] });
          goTo(state().runs.length - 1, index);
        }),
      invitation: () => (script && side === 0 ? invitationAt(script, position()) : undefined),
      dismissNotice: () => store.setState({ notice: undefined }),
    };
    return player;
  });
}
