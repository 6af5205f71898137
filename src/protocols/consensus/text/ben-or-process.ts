/** The text of the rules in `../ben-or-process.ts`. */
import type { Signed } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { type BenOrBody, type benOrRules, OPEN } from '../ben-or-process.ts';
import { decisionOf, type Value } from '../state.ts';

/** The values, sorted by sender. */
const inOrder = (proof: readonly Signed<BenOrBody>[]): readonly Value[] =>
  proof.toSorted((a, b) => (a.by < b.by ? -1 : 1)).map(({ body }) => body.value);

export const benOrText: RuleText<typeof benOrRules> = {
  'BO.0': {
    says: 'Each process broadcasts its input in a Report. A restarted process takes no further part.',
    narrate: ({ id, after }) =>
      after.hasMissedRounds ? `${id} restarts and stays inactive.` : `${id} reports ${after.says}.`,
  },
  'BO.1': {
    says: 'Wait for n − f reports. If more than n/2 carry the same value, propose it; otherwise propose “?”.',
    narrate: ({ id, after, fired }) => {
      const proposal = after.proposed === OPEN ? 'no value' : after.proposed;
      return `${id} has reports ${inOrder(fired.proof).join(' and ')}, and proposes ${proposal}.`;
    },
  },
  'BO.2': {
    says: 'Wait for n − f proposals. Decide a value proposed f + 1 times, adopt one proposed at least once, or else flip a coin. Start the next round.',
    narrate: ({ id, before, after, fired }) => {
      if (after.decisions.length > before.decisions.length) return `${id} decides ${decisionOf(after)}.`;
      if (after.hasHalted) return `${id} halts, one round after its decision.`;
      return inOrder(fired.proof).some((value) => value !== OPEN)
        ? `${id} adopts the proposed value, ${after.says}.`
        : `${id} has seen no value proposed and now prefers ${after.says}.`;
    },
  },
};
