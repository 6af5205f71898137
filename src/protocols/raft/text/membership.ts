/** The text of the rules in `../membership.ts`. */
import { listInWords } from '../../../engine/words.ts';
import type { NodeId } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { changeCommandRules, membershipRules } from '../membership.ts';
import type { Configuration } from '../state.ts';

const REJECTIONS: Readonly<Record<string, string>> = {
  'no such server': 'there is no such server',
  'not leader': 'it is not the leader',
  'handing over': 'it is transferring leadership',
  'nobody left': 'no member would remain',
  'no change': 'nothing would change',
  'one at a time': 'only one server may change at a time',
  busy: 'the last change is not finished',
  'own term': 'it has not committed an entry from its term',
};

function appendsConfiguration(id: NodeId, { at, voters, next }: Configuration): string {
  const needs = `It now needs a majority of ${listInWords(voters)}`;
  return next
    ? `${id} appends C_old,new at index ${at}. ${needs}, and of ${listInWords(next)}.`
    : `${id} appends C_new at index ${at}. ${needs}.`;
}

export const changeCommandText: RuleText<typeof changeCommandRules> = {
  'CF.1c': {
    says: 'Asking for the present members aborts a change whose new servers are still catching up.',
    narrate: ({ id, before }) =>
      `${id} aborts the change, and no longer waits for ${listInWords(before.whileLeader.change!.learners)}.`,
  },
  'CF.1n': {
    says: 'Reject a membership change while another change or a transfer is in progress, and a single-server change until the leader has committed an entry from its term.',
    narrate: ({ id, fired }) =>
      `${id} does not change the membership: ${REJECTIONS[fired.notes[0]!.because!] ?? 'not now'}.`,
  },
  'CF.1': {
    says: 'New servers first catch up as non-voting members.',
    narrate: ({ id, after }) =>
      after.whileLeader.change && after.whileLeader.change.learners.length > 0
        ? `${id} first brings ${listInWords(after.whileLeader.change.learners)} up to date.`
        : `${id} will change the membership.`,
  },
};

export const membershipText: RuleText<typeof membershipRules> = {
  'CF.2': {
    says: 'A catch-up round replicates the log as of its start. A slow round is followed by another.',
    narrate: ({ id, after }) =>
      after.whileLeader.change
        ? `Catch-up round ${after.whileLeader.change.round} starts, through entry ${after.whileLeader.change.until}.`
        : `${id} aborts the change: the new servers are too slow.`,
  },
  'CF.3': {
    says: 'The leader appends a configuration and uses it immediately. Joint consensus starts with C_old,new.',
    narrate: ({ id, after }) => appendsConfiguration(id, after.members),
  },
  'CF.4': {
    says: 'Once C_old,new is committed, the leader appends C_new.',
    narrate: ({
      id,
      after: {
        members: { at, voters },
      },
    }) => appendsConfiguration(id, { at, voters }),
  },
  'CF.5': {
    says: 'A leader that is not in the new configuration steps down once that is committed.',
    narrate: ({ id, after }) => {
      const when = after.commitIndex >= after.members.at ? 'now that' : 'without waiting until';
      return `${id} is not in the new configuration and steps down, ${when} it is committed.`;
    },
  },
};
