/** What a player's moment says in words. A lesson's first render does not need it. */
import type { RunEvent } from '../../engine/view-model.ts';
import type { Player } from '../../playback/player/player.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { eventAt } from '../../simulator/timeline/timeline.ts';
import { type Narration, narrate } from '../../views/narration/narration.ts';
import { usePlayer } from './hooks.ts';

const narrations = new WeakMap<RunEvent, Narration>();

/** The cached narration of a moment, or of the last event if only time has passed; undefined at the start. */
export function narrationAt({ protocol, branch }: Run, moment: number): Narration | undefined {
  let event = eventAt(branch, moment);
  for (let index = moment; index > 1 && event?.action.kind === 'wait'; index--)
    event = eventAt(branch, index - 1);
  if (!event) return undefined;
  let narration = narrations.get(event);
  if (!narration) narrations.set(event, (narration = narrate(protocol, event)));
  return narration;
}

/** The narration of the current moment. */
export function useNarration(player: Player, throttleMs = 0): Narration | undefined {
  const { runs, current, index } = usePlayer(player, throttleMs);
  return narrationAt(runs[current]!, index);
}
