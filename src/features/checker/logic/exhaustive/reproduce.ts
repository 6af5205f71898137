/** Turns a path of the message-set search into a run of the engine. */
import type { Action } from '../../../../engine/action.ts';
import type { Protocol } from '../../../../engine/protocol.ts';
import type { Message } from '../../../../engine/world.ts';
import type { Moment } from '../../../../simulator/timeline/timeline.ts';
import { after } from '../../../../simulator/drivers/run.ts';
import { shrink } from '../../../../simulator/drivers/shrink.ts';
import { inFlight } from './exhaustive.ts';
import { isDeadEnd } from '../../../../simulator/drivers/dead-end.ts';

/** An action, or the messages that a node receives in one step. */
export type AbstractStep = { readonly action: Action } | { readonly receives: readonly Message[] };

/** The shortened actions that violate the property along these steps; undefined if the engine does not violate it. */
export function reproduce(
  protocol: Protocol,
  start: Moment,
  steps: readonly AbstractStep[],
  property: string,
): readonly Action[] | undefined {
  let moment = start;
  const actions: Action[] = [];
  const attempt = (action: Action): void => {
    if (action.kind === 'crash' && protocol.mayCrash?.(moment.world) === false) return;
    try {
      moment = after(protocol, moment, action, 'user', moment.world.now + 1);
      actions.push(action);
    } catch (error) {
      if (!isDeadEnd(error, moment)) throw error;
      // The engine acts on a quorum as soon as it is complete, so it may be past this step already.
    }
  };
  for (const step of steps) {
    if ('action' in step) attempt(step.action);
    else
      for (const wanted of step.receives) {
        const message = inFlight(moment.world, wanted)?.id;
        if (message === undefined) continue;
        // A later step may receive it again. The shrinker removes the copies that are not needed.
        attempt({ kind: 'duplicate', message });
        attempt({ kind: 'deliver', message });
      }
  }
  return moment.broken.some((one) => one.property === property)
    ? shrink(protocol, start, actions, property)
    : undefined;
}
