/** The text of the rules in `../client-queue.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { queueRules } from '../client-queue.ts';

export const queueText: RuleText<ReturnType<typeof queueRules>> = {
  enqueue: {
    says: 'A client runs one operation at a time and queues the rest.',
    narrate: ({ id, after }) => (after.queue.length > 0 ? `${id} queues the operation.` : ''),
  },
  resume: {
    says: 'After a restart, a client resumes its operation.',
    narrate: ({ id }) => `${id} restarts and resumes its operation.`,
  },
};
