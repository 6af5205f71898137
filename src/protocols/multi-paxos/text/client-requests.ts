/** The text of the rules in `../client-requests.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { executeRules, requestRules } from '../client-requests.ts';
import type { ServerState } from '../state.ts';
import { slotRangeInWords } from '../words.ts';

const waits = ({ leading }: ServerState, command: string): boolean =>
  leading?.queue.at(-1)?.command === command;

export const executeText: RuleText<typeof executeRules> = {
  'SM.1': {
    says: 'Execute chosen commands in slot order, each once. The leader then replies to the client.',
    narrate: ({ id, before, after, fired }) => {
      const { at, what, about } = fired.notes.at(-1)!;
      // A batch is narrated once, at its last slot.
      if (at !== after.executed) return '';
      const first = before.executed + 1;
      if (at > after.chosen)
        return `${id} executes slot ${at}, although slot ${after.chosen + 1} is not known to be chosen.`;
      if (at > first) return `${id} executes ${slotRangeInWords(first, at)} in order.`;
      const entry = after.log.at(at)?.entry;
      if (entry?.noop) return `${id} executes the no-op in slot ${at}.`;
      if (what === 'repeated') return `${id} skips ${entry?.command}, a duplicate request from ${about}.`;
      const reply = after.role === 'leader' && about ? ` and replies to ${about}` : '';
      return `${id} executes ${entry?.command}${reply}.`;
    },
  },
};

export const requestText: RuleText<typeof requestRules> = {
  'CL.4': {
    says: 'Answer a request that was already executed with the cached reply.',
    narrate: ({ id, message }) =>
      `${id} has already executed ${message.body.command}, and resends its reply to ${message.from}.`,
  },
  'CL.4w': {
    says: 'Ignore a duplicate of a pending request.',
    narrate: ({ id, message }) => `${id} is already handling ${message.body.command}.`,
  },
  'CL.5': {
    says: 'The leader queues a client’s command, and replies after executing it.',
    narrate: ({ id, message, after }) =>
      waits(after, message.body.command)
        ? `${id} queues ${message.body.command}.`
        : `${id} receives ${message.body.command}.`,
  },
  'CL.1s': {
    says: 'A server that is not the leader redirects the client.',
    narrate: ({ id, after, message }) =>
      after.leader
        ? `${id} redirects ${message.from} to ${after.leader}.`
        : `${id} rejects the request from ${message.from}: it knows no leader.`,
  },
  'CL.5h': {
    says: 'A command submitted directly is handled like a client’s, without a reply.',
    narrate: ({ id, after }) => {
      const command = after.leading?.queue.at(-1)?.command;
      return command === undefined ? '' : `${id} queues ${command}.`;
    },
  },
  'CL.1h': {
    says: 'A server that is not the leader rejects commands.',
    narrate: ({ id, after }) => {
      const role = after.role === 'candidate' ? 'a candidate' : 'a follower';
      return `${id} rejects the command: it is ${role}, not the leader.`;
    },
  },
};
