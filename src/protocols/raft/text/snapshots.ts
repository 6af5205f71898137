/** The text of the rules in `../snapshots.ts`. */
import { plural } from '../../../engine/words.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { compactionRules, manualCompactionRules, snapshotRules } from '../snapshots.ts';
import { termAt } from '../state.ts';

/** `entry 1`, `entries 1–5`. */
const prefix = (index: number): string => (index === 1 ? 'entry 1' : `entries 1–${index}`);

export const snapshotText: RuleText<typeof snapshotRules> = {
  'IS.1': {
    says: 'Reject if term < currentTerm.',
    narrate: ({ id, after, message }) =>
      `${id} rejects the snapshot from ${message.from}: it is already in term ${after.currentTerm}.`,
  },
  'IS.5': {
    says: 'Ignore a snapshot that is no newer than the current one.',
    narrate: ({ id, after }) => `${id} already has a snapshot through ${after.log.base}.`,
  },
  'IS.2': {
    says: 'The first chunk begins a new snapshot.',
    narrate: ({ id, message }) =>
      message.body.done
        ? ''
        : `${id} starts receiving a snapshot through ${message.body.lastIncludedIndex} from ${message.from}.`,
  },
  'IS.3n': {
    says: 'If a chunk is out of order, reply with the expected offset.',
    narrate: ({ id, message }) => `${id} ignores the chunk and sends ${message.from} the expected offset.`,
  },
  'IS.3': {
    says: 'Write the chunk at its offset.',
    narrate: () => '',
  },
  'IS.4': {
    says: 'Unless it is the last chunk, reply and wait for more.',
    narrate: ({ id, after }) =>
      `${id} has received ${plural(after.partial?.bindings.length ?? 0, 'value')} so far.`,
  },
  'IS.6': {
    says: 'If the log holds the last entry of the snapshot, keep the entries after it.',
    narrate: ({ id, after: { log }, message }) => {
      const rest = plural(log.length - log.base, 'entry');
      return `${id} compacts its log through ${message.body.lastIncludedIndex} and keeps the ${rest} after it.`;
    },
  },
  'IS.7': {
    says: 'Otherwise, discard the entire log.',
    narrate: ({ id, before, message, world }) => {
      const { lastIncludedIndex: index, lastIncludedTerm: term } = message.body;
      if (termAt(before.log, index) === term && world.off.includes('SW-IS6'))
        return `${id} discards its log, although it holds entry ${index}.`;
      if (before.log.length === 0) return `${id}’s log now starts after index ${index}.`;
      return `${id} discards its log: it does not hold the last entry of the snapshot.`;
    },
  },
  'IS.8': {
    says: 'Load the snapshot’s state, configuration and sessions.',
    narrate: ({ id, before, after, message }) =>
      before.lastApplied >= message.body.lastIncludedIndex
        ? `${id} has already applied these entries.`
        : `${id} loads the state as of entry ${after.lastApplied} from ${message.from}.`,
  },
  'CMP.3d': {
    says: 'Once a snapshot is installed, update the follower’s matchIndex.',
    narrate: ({ id, message, fired }) => `${id} sets matchIndex[${message.from}] to ${fired.notes[0]!.at}.`,
  },
  'CMP.3c': {
    says: 'Send the chunk that the follower expects.',
    narrate: ({ id, after, message }) =>
      `${id} sends ${message.from} the chunk at offset ${after.whileLeader.offsets[message.from] ?? 0}.`,
  },
  'CMP.3n': {
    says: 'Ignore a reply that requests a chunk already sent, or one of an older snapshot.',
    narrate: () => '',
  },
};

export const compactionText: RuleText<typeof compactionRules> = {
  'CMP.1': {
    says: 'Take a snapshot after the configured number of applied entries.',
    narrate: ({ id, after }) => `${id} compacts ${prefix(after.log.base)} into a snapshot.`,
  },
};

export const manualCompactionText: RuleText<typeof manualCompactionRules> = {
  'CMP.1h': {
    says: 'On request, compact the applied entries into a snapshot.',
    narrate: ({ id, after }) => `${id} compacts ${prefix(after.log.base)} into a snapshot.`,
  },
  'CMP.1n': {
    says: 'A snapshot needs newly applied entries.',
    narrate: ({ id }) => `${id} has no applied entries to compact.`,
  },
};
