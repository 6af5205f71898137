/** Lets the explanation on screen reach its player's figure and live region. */
import { createStore, type StoreApi, useStore } from 'zustand';
import type { Player } from '../../../playback/player/player.ts';
import type { Marks } from '../../../views/shared/subject/marks.ts';

interface ShownExplanation {
  readonly announcement?: string | undefined;
  /** The moment of the script that a stop's text describes, so that its last event needs no narration. */
  readonly describedMoment?: number | undefined;
  /** Replaces the figure's own marks. */
  readonly evidence?: Marks | undefined;
}

const stores = new WeakMap<Player['store'], StoreApi<ShownExplanation>>();

/** Players that wrap one another share it. */
export function shownExplanationOf({ store }: Player): StoreApi<ShownExplanation> {
  if (!stores.has(store))
    stores.set(
      store,
      createStore(() => ({})),
    );
  return stores.get(store)!;
}

export const useShownExplanation = <K extends keyof ShownExplanation>(
  player: Player,
  key: K,
): ShownExplanation[K] => useStore(shownExplanationOf(player), (shown) => shown[key]);

/** Pauses, and asks about the moment shown. */
export function askWhy(player: Player, question: string): void {
  player.pause();
  player.store.setState({ why: question });
}
