/** The history variable: the faulty nodes. All other computers are healthy, whatever they read. */
import { type FaultHistory, initialFaults, withFaultsOf } from '../../engine/faulty.ts';
import type { History } from '../../engine/property.ts';

export const history: History<FaultHistory> = {
  start: ({ after }) => initialFaults(after),
  next: withFaultsOf,
};
