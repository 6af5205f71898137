/** The goal that the lab suggests, and how such a game starts. */
import type { Protocol } from '../../../engine/protocol.ts';
import type { Player } from '../../../playback/player/player.ts';
import { manualPlayer } from './manual-player.ts';
import type { LabStart } from './lab-start.ts';

/** A property to violate, and the rule to switch off for it. */
export interface SuggestedGoal {
  readonly rule: string;
  /** The id of a property. */
  readonly property: string;
}

/** The first safety switch, since they are ordered by difficulty; undefined if there is none. */
export function suggestedGoalOf({ switches, properties }: Protocol): SuggestedGoal | undefined {
  for (const [rule, { breaks }] of Object.entries(switches)) {
    // Prefer a property with a descriptive name to one known only by its label in the paper.
    const property = breaks.find((id) => properties[id]?.name !== id) ?? breaks[0];
    if (property !== undefined) return { rule, property };
  }
  return undefined;
}

/** Branches from the start of the scenario and switches a rule off. */
export function beginWithout(player: Player, { start }: LabStart, rule: string): void {
  const controller = manualPlayer(player);
  controller.goTo(controller.store.getState().current, start);
  const { world } = controller.moment();
  controller.fork();
  if (rule !== '' && !world.off.includes(rule)) controller.act({ kind: 'switch', rule, on: false });
  controller.finish();
}
