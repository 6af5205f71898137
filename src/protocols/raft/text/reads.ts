/** The text of the rules in `../reads.ts`. */
import type { RuleText } from '../../kit/rule-text.ts';
import type { readRequestRules, readRules } from '../reads.ts';

export const readRequestText: RuleText<typeof readRequestRules> = {
  'RD.1': {
    says: 'The leader queues a read until it has confirmed its leadership.',
    narrate: ({ id, message }) =>
      `${id} queues the read ${message.body.command} from ${message.from} without logging it.`,
  },
  'RD.2': {
    says: 'To serve a read, a follower requests a read index from the leader.',
    narrate: ({ id, after, message: { from, body } }) =>
      `${id} queues the read ${body.command} from ${from} and requests a read index from ${after.leaderId}.`,
  },
  'RD.2a': {
    says: 'The leader treats a ReadIndex like a client’s read.',
    narrate: ({ id, message }) => `${id} receives a ReadIndex from ${message.from}.`,
  },
  'RD.2n': {
    says: 'Only the leader of its term answers a ReadIndex.',
    narrate: ({ id, message }) =>
      `${id} ignores the ReadIndex from ${message.from}: it is not the leader of term ${message.body.term}.`,
  },
  'RD.2r': {
    says: 'The follower replies once lastApplied reaches the read index.',
    narrate: ({ id, message }) => `${id} receives read index ${message.body.index} from ${message.from}.`,
  },
};

export const readText: RuleText<typeof readRules> = {
  'RD.3': {
    says: 'While its lease lasts, the leader serves reads without a round of heartbeats.',
    narrate: ({ id, after }) =>
      `${id} holds a lease and takes its commitIndex, ${after.commitIndex}, as the read index.`,
  },
  'RD.1c': {
    says: 'Once it has committed an entry from its term, the leader takes commitIndex as the read index and confirms its leadership with heartbeats.',
    narrate: ({ id, fired, world }) => {
      const index = fired.notes[0]!.at;
      const checks = world.off.includes('SW-READ-CONFIRM') ? 'assumes' : 'sends heartbeats to confirm';
      return `${id} takes its commitIndex, ${index}, as the read index, and ${checks} that it is still the leader.`;
    },
  },
  'RD.1f': {
    says: 'Answer a confirmed read once lastApplied reaches the read index.',
    narrate: ({
      id,
      fired: {
        notes: [read],
      },
      before,
    }) => {
      if (!read) return `${id} sends the follower the read index.`;
      const query = before.reads.find(({ client }) => client === read.about)?.query;
      const whom = query ? `${read.about} (${query})` : read.about;
      return `${id} answers ${whom} from its state machine, as of entry ${read.at}.`;
    },
  },
};
