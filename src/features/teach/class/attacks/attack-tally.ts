/** Counts the winning attacks of a class. A worker judges them, so that the projector keeps answering keys. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Track } from '../../../../playback/player/position.ts';
import type { SentAttack } from '../logic/messages.ts';
import { projectUrl } from '../../../../app/project/project.ts';
import type { JudgedAttack, JudgeRequest, Verdicts } from './judge.ts';
import JudgeWorker from './judge.worker.ts?worker';

/** The most common spelling of one idea without its spare moves, and how many phones had that idea. */
export interface CountedAttack extends JudgedAttack {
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

let worker: Worker | undefined;

const pauseWorker = (): void => worker?.postMessage('pause' satisfies JudgeRequest);

function startedWorker(): Worker {
  if (worker) return worker;
  worker = new JudgeWorker({ name: projectUrl() });
  // The next attack that arrives starts another, which is sent them all.
  worker.addEventListener('error', () => (worker = undefined));
  for (const press of ['keydown', 'pointerdown']) addEventListener(press, pauseWorker, true);
  return worker;
}

/** `trace` is the challenge as the phones get it, and `id` names it. */
export function createAttackTally(id: string, trace: string): AttackTally {
  const store = createStore<readonly CountedAttack[]>(() => []);
  const verdicts = new Map<string, JudgedAttack>();
  const shortened = new Map<string, JudgedAttack>();
  let sent: readonly SentAttack[] = [];
  let judge: { readonly worker: Worker; readonly asked: Set<string> } | undefined;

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
    store.setState(
      [...byIdea.values()].sort((a, b) => b.phones - a.phones || a.moves.length - b.moves.length),
      true,
    );
  }

  function receive({ data }: MessageEvent<Verdicts>): void {
    if (data.id !== id) return;
    for (const { written, attack, isShortened } of data.wins)
      (isShortened ? shortened : verdicts).set(written, attack);
    report();
  }

  return {
    store,
    update(all) {
      sent = all;
      if (judge?.worker !== startedWorker()) {
        judge = { worker: startedWorker(), asked: new Set() };
        judge.worker.addEventListener('message', receive);
      }
      const { asked } = judge;
      const attacks = all.map(({ moves }) => moves).filter((moves) => !asked.has(moves));
      for (const moves of attacks) asked.add(moves);
      judge.worker.postMessage({ id, trace, attacks } satisfies JudgeRequest);
      if (attacks.length < all.length) report();
    },
  };
}
