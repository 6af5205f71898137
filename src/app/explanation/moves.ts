/** What the buttons of an explanation do to a player. */
import { advance, latest } from '../../simulator/drivers/run.ts';
import type { Explanation } from '../../playback/explanation/explanation.ts';
import type { Player } from '../../playback/player/player.ts';

/** Seeks to a moment, which the run may not have reached yet. */
export function goToMoment(player: Player, index: number): void {
  player.stop();
  advance(player.run(), Infinity, index - latest(player.run()).index, player.store.getState().workload);
  player.seekIndex(index);
}

/** Returns whether it was possible. */
export function takeOffer(player: Player, { offer, subject }: Explanation): boolean {
  // A repair was tried at the moment of the outcome, and might not work earlier.
  if (offer!.from !== undefined || player.moment().index < subject.at)
    goToMoment(player, offer!.from ?? subject.at);
  return player.act(...offer!.actions);
}
