/** The driver through which script verbs act on a run. */
import { arrivalOrLoss } from '../../engine/action.ts';
import { due } from '../../engine/enabled.ts';
import { isWaiting } from '../../engine/node-faults.ts';
import type { ScriptDriver } from '../../engine/protocol.ts';
import { act, latest, type Run } from './run.ts';

/** The most events that one verb may wait for. */
const MAX_EVENTS = 20_000;

/** Creates a driver that appends to the run. */
export function createScriptDriver(run: Run): ScriptDriver {
  const world = () => latest(run).world;
  return {
    get world() {
      return world();
    },
    perform(action) {
      act(run, action, 'user');
    },
    runUntil(condition, only) {
      for (let count = 0; count < MAX_EVENTS; count++) {
        if (condition(world())) return true;
        if (only) {
          const message = world().inFlight.find((one) => only(one) && !isWaiting(world(), one));
          if (!message) return false;
          act(run, arrivalOrLoss(message), 'clock', Math.max(world().now, message.endsAt));
        } else {
          const next = due(world());
          if (!next) return false;
          act(run, next.action, 'clock', next.at);
        }
      }
      throw new Error(`this action did not finish within ${MAX_EVENTS} events`);
    },
    dropAll(which) {
      for (const message of world().inFlight)
        if (which(message)) act(run, { kind: 'drop', message: message.id }, 'user');
    },
  };
}
