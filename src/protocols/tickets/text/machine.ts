/** The text of the rules in `../machine.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { machineRules } from '../machine.ts';
import type { TicketState } from '../state.ts';

/** The result of the last request. */
function lastOutcome({ tasks, sessions }: TicketState): string {
  const task = tasks.at(-1);
  return (task && sessions[task.client!]?.response) ?? 'nothing';
}

export const machineText: RuleText<typeof machineRules> = {
  'T.1': {
    says: 'Answer a duplicate request with the stored reply, without executing it again.',
    narrate: ({ id, message }) => `${id} resends its reply to ${message.from}.`,
  },
  'T.2': {
    says: 'The leader, M1, appends a request to its log, executes it, replies and sends it to the other replicas.',
    narrate: ({ id, after }) => `${id} executes the request: ${lastOutcome(after)}.`,
  },
  'T.3': {
    says: 'Other replicas forward requests to the leader.',
    narrate: ({ id, message, world }) =>
      `${id} forwards ${message.from}’s request to ${world.setup.cluster.byKind.get('server')![0]}.`,
  },
  'T.4': {
    says: 'The leader orders a forwarded request, and resends any commands that the sender lacks.',
    narrate: ({ id, before, after, message }) =>
      after.executed > before.executed
        ? `${id} executes the request: ${lastOutcome(after)}.`
        : `${id} sends ${message.from} any commands that it lacks.`,
  },
  'T.5': {
    says: 'Execute commands in log order. If there is a gap, request the missing commands first.',
    narrate: ({ id, before, after, message: { from, body } }) => {
      if (after.executed > before.executed) return `${id} executes the request: ${lastOutcome(after)}.`;
      if (body.after > before.executed) return `${id} detects a gap and asks ${from} to fill it.`;
      return `${id} ignores a duplicate.`;
    },
  },
};
