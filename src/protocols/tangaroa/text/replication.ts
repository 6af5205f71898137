/** The text of the rules in `../replication.ts`. */
import { andSends, noted, senders } from '../../kit/byzantine-narration.ts';
import { serversOf } from '../../kit/judging.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { type LeaderDefect, quorum } from '../checks.ts';
import type { replicationRules } from '../replication.ts';
import type { ServerState } from '../state.ts';

function changeOf({ log: before }: ServerState, { log: after }: ServerState): string {
  if (after === before) return 'receives no new entries';
  return after.extends(before) ? 'appends the entries' : 'overwrites conflicting entries with those';
}

export const replicationText: RuleText<typeof replicationRules> = {
  'AE.0': {
    says: 'A follower rejects an AppendEntries with a request that the client has not signed.',
    narrate: ({ id, message: { from, body } }) => {
      const { command, client } = body.entries.find(({ forged }) => forged)!;
      return `${id} refuses ${command} from ${from}: ${client} has not signed it.`;
    },
  },
  'AE.1': {
    says: 'A follower accepts a leader that shows votes for this term from n − f different servers. It appends the entries and broadcasts the hash of its log.',
    narrate: (t) => {
      const { from } = t.message;
      const mismatch = noted(t, 'mismatch');
      if (mismatch) return `${t.id} follows ${from}, but its log does not match at index ${mismatch.at}.`;
      if (noted(t, 'kept'))
        return `${t.id} follows ${from}, but will not overwrite entries that it has executed.`;
      return `${t.id} ${changeOf(t.before, t.after)} from ${from}${andSends(t, 'broadcasts its hash')}.`;
    },
  },
  'AE.2': {
    says: 'A server ignores an AppendEntries from an older term, without enough votes, or from a leader that a client has complained about.',
    narrate: (t) => {
      const { from, body } = t.message;
      const needed = quorum({ size: serversOf(t.world).length });
      const reason = {
        term: `term ${body.term} is older than its own term ${t.before.term}`,
        complaint: `a client has complained about ${from}`,
        'other leader': `${t.before.leader} is the leader of term ${body.term}`,
        'no quorum': `it lacks votes for ${from} in term ${body.term} from ${needed} different servers`,
      }[noted(t, 'ignored')!.because as LeaderDefect];
      return `${t.id} ignores the AppendEntries from ${from}: ${reason}.`;
    },
  },
  'AE.3': {
    says: 'The leader records how far each follower has acknowledged its log.',
    narrate: ({ id, fired: { proof } }) =>
      `${id} records that ${proof[0]!.by} has acknowledged index ${proof[0]!.body.n}.`,
  },
  'AE.4': {
    says: 'An old acknowledgment can overstate what a follower has now. After a mismatch, the leader sends that follower its whole log.',
    narrate: ({ id, message }) => `${id} will send ${message.from} its whole log.`,
  },
  'CM.1': {
    says: 'An entry is committed once n − f servers acknowledge it with the same hash. Each server counts for itself, and executes if its own log matches.',
    narrate: (t) => {
      const what = t.world.off.includes('TSW-PRINT')
        ? 'that index, and it does not compare their hashes'
        : 'the same hash';
      return `${t.id} executes up to index ${t.fired.proof[0]!.body.n}: ${senders(t)} have acknowledged ${what}.`;
    },
  },
  'LD.1': {
    says: 'The leader sends AppendEntries periodically as a heartbeat.',
    narrate: (t) => `${t.id} reaches its heartbeat interval${andSends(t, 'sends AppendEntries')}.`,
  },
};
