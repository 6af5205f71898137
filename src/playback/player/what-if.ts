/** How a lesson plays a what-if. Its outcome comes from the explanations, which load when the first one begins. */
import { type Action, traitsOf } from '../../engine/action.ts';
import { load } from '../../engine/on-demand.ts';
import type { Aftermath } from './actions.ts';
import { batch } from './batch.ts';
import type { Audience, LessonPlayer, WhatIfGuide, WhatIfStep } from './lesson-player-types.ts';
import type { PlayCause } from './player-types.ts';

/** With these actions the user takes over from the clock. */
const MANUAL: readonly Action['kind'][] = ['deliver', 'lose', 'hold', 'wait'];

export function aftermathFor(audience: Audience, action: Action): Aftermath {
  if (audience === 'class') return { startsTimers: true, plays: true };
  if (audience === 'nobody' || MANUAL.includes(action.kind)) return {};
  const prepares = action.kind === 'switch' ? action.node === undefined : traitsOf(action).prepares;
  return { startsTimers: true, plays: !prepares };
}

const guides = new WeakMap<LessonPlayer['store'], WhatIfGuide>();

/** Until this has finished, a what-if waits at its start. */
export async function prepareWhatIfs({ store, player, beside, protocol }: LessonPlayer): Promise<void> {
  const { loadGuide } = store.getState();
  if (!loadGuide || guides.has(store)) return;
  const teachings = [protocol, beside?.protocol].map((one) => load(one?.teaching));
  guides.set(store, (await Promise.all([loadGuide(), ...teachings]))[0]);
  // What Next will do is known now.
  player.store.setState({});
}

/** Plays to the outcome. Returns false if the run should go on freely instead, as it does when Play is pressed there. */
export function playWhatIf(lessonPlayer: LessonPlayer, cause: PlayCause): boolean {
  const { store, player } = lessonPlayer;
  if (!store.getState().loadGuide) return false;
  const guide = guides.get(store);
  if (guide) return guide.playToOutcome(lessonPlayer) || cause === 'act';
  const [release, { transitions }] = [player.hold(), player.store.getState()];
  const takeOver = (): void => {
    const now = player.store.getState();
    const isStillDue = now.playing && now.transitions === transitions;
    if (isStillDue && !guides.get(store)!.playToOutcome(lessonPlayer) && cause === 'act') player.stop();
    release();
  };
  // The screen reports a part that cannot be loaded.
  prepareWhatIfs(lessonPlayer).then(() => batch(takeOver), release);
  return false;
}

export function whatIfStep(lessonPlayer: LessonPlayer): WhatIfStep {
  const { store, player } = lessonPlayer;
  if (player.store.getState().playing) return { kind: 'outcome' };
  const guide = store.getState().mode === 'what-if' ? guides.get(store) : undefined;
  return guide?.nextStepOf(lessonPlayer) ?? { kind: 'return' };
}
