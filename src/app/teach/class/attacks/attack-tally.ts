/** Judges the attacks of a class a few milliseconds at a time, so that the projector keeps answering keys, and counts those that win. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { OpenTask } from '../../../../course/lesson/task/task.ts';
import type { Track } from '../../../../playback/player/position.ts';
import type { SentAttack } from '../../../../playback/voting/messages.ts';
import { judgeAttack, type WinningAttack, withoutSpareMoves } from './attack.ts';

const SLICE_MS = 4;
/** Each new count renders the screen. */
const REPORT_MS = 250;

/** The most common spelling of one idea without its spare moves, and how many phones had that idea. */
export interface CountedAttack extends WinningAttack {
  readonly phones: number;
  /** Every spelling. The most common one may change while an attack is shown. */
  readonly tracks: readonly Track[];
}

export interface AttackTally {
  /** The most common first. */
  readonly store: StoreApi<readonly CountedAttack[]>;
  /** Takes all attacks so far, the most common first. */
  readonly update: (sent: readonly SentAttack[]) => void;
}

export const countPhones = (attacks: readonly { readonly phones: number }[]): number =>
  attacks.reduce((sum, { phones }) => sum + phones, 0);

export function createAttackTally(open: OpenTask): AttackTally {
  const store = createStore<readonly CountedAttack[]>(() => []);
  const verdicts = new Map<string, WinningAttack | undefined>();
  const shortened = new Map<string, WinningAttack>();
  let sent: readonly SentAttack[] = [];
  let work: Generator<void, void> | undefined;
  let reported = -Infinity;

  function report(): void {
    const byIdea = new Map<string, CountedAttack>();
    for (const { moves, phones } of sent) {
      const whole = verdicts.get(moves);
      if (!whole) continue;
      const win = shortened.get(moves) ?? whole;
      const first = byIdea.get(win.idea) ?? { ...win, phones: 0, tracks: [] };
      byIdea.set(win.idea, {
        ...first,
        phones: first.phones + phones,
        tracks: [...first.tracks, win.track, whole.track],
      });
    }
    reported = performance.now();
    store.setState(
      [...byIdea.values()].sort((a, b) => b.phones - a.phones || a.moves.length - b.moves.length),
      true,
    );
  }

  /** Every win is counted before any is shortened, which takes longer. */
  function* judgeAll(): Generator<void, void> {
    for (;;) {
      const { moves } =
        sent.find((one) => !verdicts.has(one.moves)) ??
        sent.find((one) => verdicts.get(one.moves) && !shortened.has(one.moves)) ??
        {};
      if (moves === undefined) return;
      const win = verdicts.get(moves);
      // Whatever a phone sends, it must not end the presentation.
      try {
        if (win) shortened.set(moves, yield* withoutSpareMoves(open, win));
        else verdicts.set(moves, yield* judgeAttack(open, moves));
      } catch {
        if (win) shortened.set(moves, win);
        else verdicts.set(moves, undefined);
      }
      yield;
    }
  }

  function judgeSome(): void {
    const end = performance.now() + SLICE_MS;
    do if (work!.next().done) work = undefined;
    while (work && performance.now() < end);
    if (!work || end > reported + REPORT_MS) report();
    if (work) setTimeout(judgeSome);
  }

  return {
    store,
    update(all) {
      sent = all;
      if (work) return;
      work = judgeAll();
      setTimeout(judgeSome);
    },
  };
}
