/** Tracks the winning attacks of the class on the challenge that a presentation shows. */
import { useEffect, useMemo } from 'react';
import { createStore, useStore } from 'zustand';
import type { LessonPlayer } from '../../../../playback/player/lesson-player.ts';
import { sentAttacks } from '../host.ts';
import { ownRestarts, roomStore } from '../room.ts';
import { type AttackTally, type CountedAttack, createAttackTally } from './attack-tally.ts';
import { challengeId, sentChallenge } from './sent-challenge.ts';

export interface ClassAttacks {
  readonly id: string;
  /** The most common first. */
  readonly wins: readonly CountedAttack[];
}

/** By room and challenge. A window judges each attack once, however often it returns to the challenge. */
const tallies = new Map<string, AttackTally>();
const NO_WINS = createStore<readonly CountedAttack[]>(() => []);

/** Undefined for a challenge that is too large to be sent. */
function tallyOf(key: string, lessonPlayer: LessonPlayer): AttackTally | undefined {
  const sent = !tallies.has(key) && sentChallenge(lessonPlayer, key, []);
  if (sent) tallies.set(key, createAttackTally(key, sent.trace));
  return tallies.get(key);
}

/** Undefined unless there is a challenge, and a room in which phones can play it. */
export function useClassAttacks(lessonPlayer: LessonPlayer): ClassAttacks | undefined {
  const { room } = useStore(roomStore);
  const open = useStore(lessonPlayer.player.store, () => lessonPlayer.player.task()?.challenge.weak);
  const [code, restarts, idFormat] = room?.takesAttacks ? [room.code, ownRestarts(room), room.idFormat] : [];
  const current = useMemo(() => {
    const id = open && code && challengeId(lessonPlayer, restarts, idFormat);
    return id ? { id, tally: tallyOf(`${code} ${id}`, lessonPlayer) } : undefined;
  }, [lessonPlayer, open, code, restarts, idFormat]);
  const sent = useStore(sentAttacks, (all) => current && all[current.id]?.attacks);
  // The worker loads before the first attack arrives.
  useEffect(() => current?.tally?.update(sent ?? []), [current, sent]);
  const wins = useStore(current?.tally?.store ?? NO_WINS);
  return useMemo(() => current && { id: current.id, wins }, [current, wins]);
}

/** Lets Next play the most common attack in place of the lesson's solution. */
export function useOfferToNext({ store }: LessonPlayer, attacks: ClassAttacks | undefined): void {
  const attack = attacks?.wins[0]?.track;
  useEffect(() => {
    if (!attack) return undefined;
    store.setState({ classAttack: { stopIndex: store.getState().stopIndex, attack } });
    return () => store.setState({ classAttack: undefined });
  }, [store, attack]);
}
