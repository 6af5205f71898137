/** The text of the rules in `../checkpoints.ts`. */
import { noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { checkpointRules } from '../checkpoints.ts';

export const checkpointText: RuleText<typeof checkpointRules> = {
  'CK.2': {
    says: 'A checkpoint is stable with matching CHECKPOINT messages from a quorum. A replica discards its log up to there, and adopts the state if it is behind.',
    narrate: (t) => {
      const effect = noted(t, 'transferred') ? 'adopts its state' : 'discards its log up to there';
      return `${t.id} marks checkpoint ${t.fired.proof[0]!.body.n} as stable and ${effect}.`;
    },
  },
};
