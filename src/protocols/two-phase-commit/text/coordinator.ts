/** The text of the rules in `../coordinator.ts`. */
import { listInWords } from '../../../engine/words.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import type { RuleText } from '../../kit/rule-text.ts';
import type { coordinatorRules } from '../coordinator.ts';
import { decisionOf, pastTense } from '../state.ts';

/** The participants that are not among these. */
const without = ({ setup }: Pick<World, 'setup'>, some: readonly NodeId[]): readonly NodeId[] =>
  (setup.cluster.byKind.get('participant') ?? []).filter((id) => !some.includes(id));

export const coordinatorText: RuleText<typeof coordinatorRules> = {
  'TC.0': {
    says: 'The coordinator waits for the transaction to finish its work.',
    narrate: ({ id }) => `${id} has not requested votes yet.`,
  },
  'TC.1': {
    says: 'Log the start of the protocol, and send Prepare to all participants.',
    narrate: ({ id }) => `${id} sends Prepare to all participants.`,
  },
  'TC.1t': {
    says: 'When the work is done, log the start of the protocol and send Prepare.',
    narrate: ({ id }) => `The work is done, so ${id} sends Prepare to all participants.`,
  },
  'TC.1n': {
    says: 'The coordinator starts the protocol only once.',
    narrate: ({ id, fired }) =>
      fired.notes[0]?.because === 'begun'
        ? `${id} has already sent Prepare.`
        : `The only command for ${id} is "begin".`,
  },
  'TC.2': {
    says: 'Count the yes votes.',
    narrate: ({ id, after, message: { from } }) =>
      `${id} receives a yes vote from ${from}: ${after.yes.length} so far.`,
  },
  'TC.2n': {
    says: 'On a no vote, log abort and send Abort to the other participants.',
    narrate: ({ id, message: { from } }) => `${from} voted no, so ${id} aborts and notifies the others.`,
  },
  'TC.2q': {
    says: 'Ignore votes that arrive after the decision.',
    narrate: ({ id, before, message: { from, body } }) => {
      const vote = body.type === 'Yes' ? 'yes' : 'no';
      return `${id} ignores the ${vote} vote from ${from}: the transaction has already ${pastTense(decisionOf(before)!)}.`;
    },
  },
  'TC.3': {
    says: 'When all participants have voted yes, log commit, and only then send Commit.',
    narrate: ({ id, after, world }) => {
      const size = world.setup.cluster.byKind.get('participant')?.length ?? 0;
      const who = after.yes.length === size ? 'All' : listInWords(after.yes);
      if (decisionOf(after) === 'abort') return `${who} voted yes, but ${id} aborts anyway.`;
      if (after.decision === null || world.off.includes('TSW-DECISION-DISK'))
        return `${who} voted yes, so ${id} sends commit without writing it to disk.`;
      return `${who} voted yes, so ${id} logs its decision and sends Commit.`;
    },
  },
  'TC.4': {
    says: 'Abort if votes are still missing at the timeout.',
    narrate: ({ id, after, world }) =>
      `${id} times out waiting for ${listInWords(without(world, after.yes))}, and aborts.`,
  },
  'TC.5': {
    says: 'When all participants have acknowledged the decision, forget the transaction.',
    narrate: ({ id, before, after, message: { from }, world }) => {
      if (before.isFinished) return `${from} acknowledges again.`;
      const now =
        before.unwritten === null || world.off.includes('TSW-DECISION-DISK')
          ? ''
          : ` Only now does ${id} log ${after.decision}.`;
      if (after.isFinished) return `${from} is the last to acknowledge, so ${id} is done.${now}`;
      const rest = without(world, after.acked);
      return `${from} acknowledges. ${id} still waits for ${listInWords(rest)}.${now}`;
    },
  },
  'TC.6': {
    says: 'Resend the decision to participants that have not acknowledged it.',
    narrate: ({ id, after, world }) =>
      `${id} resends ${decisionOf(after)} to ${listInWords(without(world, after.acked))}.`,
  },
  'TC.7': {
    says: 'Answer a decision request with the decision.',
    narrate: ({ id, after, message: { from } }) => `${id} sends ${from} the decision: ${decisionOf(after)}.`,
  },
  'TC.7q': {
    says: 'Ignore a decision request while votes are still missing.',
    narrate: ({ id, message: { from } }) =>
      `${from} requests the decision, but ${id} is still waiting for votes.`,
  },
  'TC.8': {
    says: 'On recovery with no logged decision, abort: no Commit can have been sent.',
    narrate: ({ id, after }) =>
      decisionOf(after) === 'abort'
        ? `${id} finds no decision in its log, and aborts.`
        : `${id} finds no decision in its log. It assumes that all voted yes, and commits.`,
  },
  'TC.9': {
    says: 'On recovery with a logged decision, resend it.',
    narrate: ({ id, after }) => `${id} finds ${after.decision} in its log, and resends it.`,
  },
};
