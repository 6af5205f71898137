/** The text of the rules in `../batches.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { batchRules } from '../batches.ts';
import { entriesInWords } from '../words.ts';

export const batchText: RuleText<typeof batchRules> = {
  'B.1': {
    says: 'With batching, the primary assigns an op-number to a request but does not send it yet.',
    narrate: ({ id, after, message }) =>
      `${id} assigns op-number ${after.log.length} to ${message.body.command}.`,
  },
  'B.2': {
    says: 'When the previous batch is committed, the primary sends all new requests in one message.',
    narrate: ({ id, after }) =>
      `${id} sends a batch of ${entriesInWords(after.log.length - after.executed)}.`,
  },
};
