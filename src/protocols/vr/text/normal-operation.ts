/** The text of the rules in `../normal-operation.ts`. */
import { noted } from '../../kit/byzantine-narration.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import { type duplicateRules, lastRequestOf, type normalRules } from '../normal-operation.ts';
import type { ReplicaState } from '../state.ts';
import { alsoExecutes, executedIn } from '../words.ts';

const NOT_PRIMARY: Readonly<Record<ReplicaState['status'], string>> = {
  normal: 'it is a backup',
  'view-change': 'it is in a view change',
  recovering: 'it is recovering',
  leaving: 'it is being replaced',
  outside: 'it is not in the group',
};

/** What is wrong with accepting this Prepare, which happens only with a rule off. */
function irregularity({ log, status }: ReplicaState, n: number, view: number): string {
  if (n > log.length + 1) return ', leaving a gap in its log';
  return status === 'normal' ? '' : `, although it is not normal in view ${view}`;
}

export const duplicateText: RuleText<typeof duplicateRules> = {
  'N.2': {
    says: 'If the client-table shows that a request is a duplicate, do not log it again. Resend the result if there is one.',
    narrate: (t) => {
      const { from, body } = t.message;
      if (noted(t, 'replied')) return `${t.id} already has this request and sends ${from} the reply.`;
      if (lastRequestOf(t.before, from) > body.seq) return `${t.id} drops an outdated request from ${from}.`;
      return `${t.id} already has this request from ${from}, but cannot reply before executing it.`;
    },
  },
};

export const normalText: RuleText<typeof normalRules> = {
  'N.3': {
    says: 'The primary assigns the next op-number, logs the request and sends Prepare to the backups.',
    narrate: (t) => {
      const assigns = `${t.id} assigns op-number ${t.after.log.length} to ${t.message.body.command}`;
      if (executedIn(t.fired)) return `${assigns} and executes it without waiting for a backup.`;
      return noted(t, 'replied') ? `${assigns} and sends an early reply.` : `${assigns}.`;
    },
  },
  'N.3b': {
    says: 'Only the primary processes client requests.',
    narrate: ({ id, before, message }) =>
      `${id} ignores the request from ${message.from}: ${NOT_PRIMARY[before.status]}.`,
  },
  'N.4': {
    says: 'A backup accepts Prepare messages in op-number order: it logs the request and sends PrepareOK.',
    narrate: (t) => {
      const { entry, n, view } = t.message.body;
      const early = noted(t, 'replied') ? ' and an early reply' : '';
      const sends = `sends PrepareOK${early}${irregularity(t.before, n, view)}`;
      return `${t.id} appends ${entry.command} at op-number ${n} and ${sends}.${alsoExecutes(t.fired)}`;
    },
  },
  'N.4d': {
    says: 'Acknowledge a duplicate Prepare.',
    narrate: ({ id, message }) =>
      `${id} already has an entry at op-number ${message.body.n} and sends PrepareOK.`,
  },
  'N.5': {
    says: 'After PrepareOK from f backups, the primary executes the operation and replies to the client.',
    narrate: ({ id, fired, message }) =>
      executedIn(fired)
        ? `${id} has a quorum and executes ${executedIn(fired)}.`
        : `${id} records that ${message.from} has acknowledged op-number ${message.body.n}.`,
  },
  'N.6': {
    says: 'A backup executes up to the primary’s commit-number, and requests any entries that it lacks.',
    narrate: ({ id, before, fired, message: { from, body } }) => {
      const acknowledges = body.n > body.commit ? ` and acknowledges op-number ${body.n}` : '';
      const reaction = before.log.length < body.n ? ' and asks for the entries it lacks' : acknowledges;
      return `${id} receives commit-number ${body.commit} from ${from}${reaction}.${alsoExecutes(fired)}`;
    },
  },
  'N.7': {
    says: 'An idle primary sends its commit-number in a Commit message, which also serves as a heartbeat.',
    narrate: ({ id }) => `${id} sends a Commit message as a heartbeat.`,
  },
};
