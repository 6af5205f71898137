/** The text of the rules in `../client-requests.ts`. */
import { REFUSED } from '../../kit/machine.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { applyRules, duringTransferRules, manualRules, requestRules } from '../client-requests.ts';
import type { ServerState } from '../state.ts';

const appends = (id: NodeId, command: string, { log, currentTerm }: ServerState): string =>
  `${id} appends ${command} at index ${log.length} in term ${currentTerm} and sends AppendEntries.`;

const finds = (id: string, command: string, client: string, index: number | undefined): string =>
  `${id} finds ${command} from ${client} at index ${index} and does not append it again.`;

export const duringTransferText: RuleText<typeof duringTransferRules> = {
  'CL.1t': {
    says: 'During a transfer, the leader rejects requests.',
    narrate: ({ id, message, after }) =>
      `${id} rejects ${message.from}: it is transferring leadership to ${after.whileLeader.transfer?.to}.`,
  },
};

export const requestText: RuleText<typeof requestRules> = {
  'CL.5f': {
    says: 'The leader does not append a request that is already in its log.',
    narrate: ({ id, message: { from, body }, fired }) => finds(id, body.command, from, fired.notes[0]?.at),
  },
  'CL.5r': {
    says: 'The leader does not append a retry while the request’s entry from its own term awaits its commit.',
    narrate: ({ id, message: { from, body }, fired }) => finds(id, body.command, from, fired.notes[0]?.at),
  },
  'SRV.L2': {
    says: 'The leader appends a client’s command, replicates it, and replies after applying it.',
    narrate: ({ id, after, message }) => appends(id, message.body.command, after),
  },
  'CL.1s': {
    says: 'Any other server redirects the client to the leader.',
    narrate: ({ id, after, message }) =>
      after.leaderId
        ? `${id} redirects ${message.from} to ${after.leaderId}.`
        : `${id} rejects ${message.from}: it knows of no leader.`,
  },
};

export const manualText: RuleText<typeof manualRules> = {
  'SRV.L2h': {
    says: 'The leader appends and replicates a command submitted without a client.',
    narrate: ({ id, after }) => appends(id, after.log.recall(after.log.length)[0]!.command, after),
  },
  'CL.1h': {
    says: 'Only the leader accepts commands.',
    narrate: ({ id, after: { role } }) =>
      role === 'leader'
        ? `${id} rejects the command: it is transferring leadership.`
        : `${id} rejects the command: it is a ${role}, not the leader.`,
  },
};

export const applyText: RuleText<typeof applyRules> = {
  'SRV.A1': {
    says: 'Apply committed entries in log order. The leader then replies to the client.',
    narrate: ({ id, before, after, fired }) => {
      const { at, what, about } = fired.notes[0] ?? {
        at: after.lastApplied,
        what: 'executed',
        about: undefined,
      };
      // A batch is narrated once, at its last entry.
      const first = before.lastApplied + 1;
      if (at !== after.lastApplied) return '';
      if (at > first) return `${id} applies entries ${first}–${at}.`;
      const entry = after.log.recall(at, at)[0];
      if (what === 'expired')
        return after.sessions[about!]
          ? `${id} skips ${entry?.command}: it belongs to an expired session of ${about}.`
          : `${id} skips ${entry?.command}: ${about} has no session.`;
      if (what === 'repeated') return `${id} skips ${entry?.command} from ${about}: it is a duplicate.`;
      if (entry?.noop || entry?.members) return '';
      const reply = after.role === 'leader' && about ? ` and replies to ${about}` : '';
      const verb = about && after.sessions[about]?.response.startsWith(REFUSED) ? 'refuses' : 'applies';
      return `${id} ${verb} ${entry?.command ?? 'nothing'}${reply}.`;
    },
  },
};
