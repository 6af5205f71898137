/** What the buttons of an explanation do to a player. */
import { advance, latest } from '../../../simulator/drivers/run.ts';
import type { Explanation } from '../../../playback/explanation/explanation.ts';
import type { Player } from '../../../playback/player/player.ts';
import { askWhy } from '../workbench/shown-explanation.ts';

/** Seeks to a moment, which the run may not have reached yet. */
export function goToMoment(player: Player, index: number): void {
  player.pause();
  advance(player.run(), Infinity, index - latest(player.run()).index, player.store.getState().workload);
  player.seekIndex(index);
}

export function takeOffer(player: Player, { offer, subject }: Explanation): void {
  // A repair was tried at the moment of the outcome, and might not work earlier.
  if (offer!.from !== undefined || player.moment().index < subject.at)
    goToMoment(player, offer!.from ?? subject.at);
  for (const action of offer!.actions) player.act(action);
}

/** The moment that the user left in order to ask a question. */
const origins = new WeakMap<Player['store'], { readonly question: string; readonly index: number }>();

function originOf({ store }: Player): number {
  const [origin, { why, index }] = [origins.get(store), store.getState()];
  return origin && origin.question === why ? origin.index : index;
}

/** Goes to the moment that a question is about, until `closeAnswer`. */
export function askAt(player: Player, index: number, question: string): void {
  player.pause();
  origins.set(player.store, { question, index: Math.max(index, originOf(player)) });
  goToMoment(player, index);
  askWhy(player, question);
}

export function closeAnswer(player: Player): void {
  const index = originOf(player);
  origins.delete(player.store);
  if (index !== player.moment().index) player.seekIndex(index);
  player.store.setState({ why: undefined });
}
