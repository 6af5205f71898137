/** A process in Ben-Or’s algorithm: its initial state, its disk and its rules. */
import type { Kind } from '../../engine/rule.ts';
import { withText } from '../kit/rule-text.ts';
import { type BenOrBody, benOrRules, type BenOrState } from './ben-or-process.ts';
import { processWith } from './state.ts';
import { benOrText } from './text/ben-or-process.ts';
import { inputOf } from './values.ts';

export const benOrProcess: Kind<BenOrState, BenOrBody> = {
  letter: 'P',
  initial(id, _, options) {
    const own = inputOf(id, options) ?? '0';
    return { ...processWith(own), says: own, said: own, waitsFor: 'Report', proposed: null, first: own };
  },
  durable: () => ['input', 'decisions', 'hasHalted', 'began'],
  timers: () => ({}),
  rules: withText(benOrRules, benOrText),
};
