/** Stable checkpoints, which bound the log. */
import { forget, note } from '../../engine/effect.ts';
import { Certificate } from '../../engine/statements.ts';
import { checkpointQuorum } from './quorums.ts';
import { CL, collectGarbage, update, updateTimer, whenEnough } from './shared-steps.ts';
import type { PbftBody } from './state.ts';

export const checkpointRules = {
  // At least f + 1 correct replicas have reached this state, and the signatures prove it to anyone. The proof
  // replaces the certificates up to n in a VIEW-CHANGE, so those can be discarded, and a replica that is
  // behind can adopt the state without trusting any one sender.
  'CK.2': whenEnough('Checkpoint', {
    cite: `${CL} §4.3`,
    needed: checkpointQuorum,
    when: (c) => c.message.n > c.self.stable,
    then: (c) => {
      const { n } = c.message;
      const now = { ...c.self, ...collectGarbage(c.self, new Certificate(c.proof)) };
      return [
        update(now),
        forget<PbftBody>((said) => 'n' in said && said.n <= n),
        ...updateTimer(c, now),
        ...(now.executed > c.self.executed ? [note('transferred', { at: n })] : []),
      ];
    },
  }),
};
