/** The steps that order requests within a view. */
import { sameContent } from '../../../engine/fingerprint.ts';
import { addedTo, arrivals, cited, firstBreach, sendersOf, tooFew } from '../../kit/lemma-helpers.ts';
import {
  assignment,
  entersView,
  isIn,
  matches,
  type PbftLemmas,
  primaryIn,
  quorumIn,
  requestInWords,
  standing,
  votesFor,
} from './past.ts';

/** What a replica must remember in order not to contradict itself. */
const REMEMBERED = [
  ['view', 'its view'],
  ['active', 'whether it has entered its view'],
  ['orders', 'the PRE-PREPAREs that it has accepted'],
  ['prepared', 'its prepared certificates'],
  ['stable', 'its low water mark'],
  ['proof', 'the proof of its checkpoint'],
] as const;

export const orderingLemmas: PbftLemmas = {
  'order-is-from-primary': {
    name: 'Only the primary assigns numbers',
    says: 'A replica accepts an assignment only from the primary of the view that it is in, and only above its low water mark.',
    cite: 'Castro & Liskov 1999 §4.2',
    violation(step) {
      const { node, before, after, receivedBy } = step;
      if (entersView(step)) return undefined;
      return firstBreach(addedTo(before.orders, after.orders), (order) => {
        const accepts = `${node} accepts ${assignment(order)}`;
        const primary = primaryIn(step, order.view);
        if (!isIn(after, order.view)) return `${accepts}, but ${standing(after)}.`;
        if (order.n <= after.stable)
          return `${accepts}, although its checkpoint ${after.stable} has settled that number.`;
        return primary === node ||
          receivedBy(node, 'PrePrepare').find(({ from, body }) => from === primary && matches(body, order))
          ? undefined
          : `${accepts}, but the primary ${primary} has sent it no such PRE-PREPARE.`;
      });
    },
  },

  'one-request-per-number': {
    name: 'One request for each number',
    says: 'Within a view, a replica accepts one request for a sequence number, and remembers it until a checkpoint covers it.',
    cite: 'Castro & Liskov 1999 §4.2, §4.3',
    violation(step) {
      const { node, before, after, sentBy } = step;
      if (after.orders === before.orders || !after.active) return undefined;
      return firstBreach(entersView(step) ? after.orders : before.orders, (order) => {
        const there = after.orders.filter(({ n }) => n === order.n);
        const other = there.find((one) => !matches(one, order));
        if (!other && (there.length > 0 || order.n <= after.stable)) return undefined;
        return {
          says: other
            ? `${node} accepts ${assignment(other)}, where it has already accepted ${requestInWords(order.request)}.`
            : `${node} forgets that it accepted ${assignment(order)}, so it could accept another request there.`,
          evidence: cited(
            [sentBy(node, 'Prepare').find(({ body }) => matches(body, order))],
            () => `${node} sends a PREPARE for ${assignment(order)}.`,
          ),
          index: order.n,
        };
      });
    },
  },

  'prepared-has-quorum': {
    name: 'A prepared request has a quorum',
    says: 'A replica prepares a request only in its current view, with the PRE-PREPARE and matching PREPAREs from the rest of a quorum.',
    cite: 'Castro & Liskov 1999 §4.2, prepared',
    violation(step) {
      const { node, before, after } = step;
      return firstBreach(addedTo(before.prepared, after.prepared), ({ says: order, by }) => {
        const prepares = `${node} prepares ${assignment(order)}`;
        if (!isIn(after, order.view)) return `${prepares}, but ${standing(after)}.`;
        if (!after.orders.some((one) => matches(one, order)))
          return `${prepares} without having accepted its PRE-PREPARE.`;
        const votes = votesFor(step, 'Prepare', order).filter(
          ({ from }) => by.includes(from) && from !== primaryIn(step, order.view),
        );
        const needed = quorumIn(step) - 1;
        return sendersOf(votes).length >= needed
          ? undefined
          : {
              says: `${prepares}, but among the backups it has matching PREPAREs from ${tooFew(sendersOf(votes), needed)}.`,
              evidence: arrivals(votes, 'PREPARE'),
              index: order.n,
            };
      });
    },
  },

  'vote-shows-log': {
    name: 'A vote shows the log',
    says: 'A replica sends a PRE-PREPARE or PREPARE only for what it has accepted, and a COMMIT only for what it has prepared.',
    cite: 'Castro & Liskov 1999 §4.2',
    violation: ({ node, after, sent }) =>
      firstBreach(sent, ({ body }) => {
        if (body.type === 'Commit')
          return after.prepared.some(({ says }) => matches(says, body))
            ? undefined
            : {
                says: `${node} sends a COMMIT for ${assignment(body)}, which it has not prepared.`,
                index: body.n,
              };
        if (body.type !== 'Prepare' && body.type !== 'PrePrepare') return undefined;
        return after.orders.some((order) => matches(order, body))
          ? undefined
          : {
              says: `${node} backs ${assignment(body)} without recording it, so it could back another request there.`,
              index: body.n,
            };
      }),
  },

  'log-is-saved': {
    name: 'The log survives a restart',
    says: 'A replica saves its view, its log and its stable checkpoint, because one that forgets them counts as faulty.',
    cite: 'Castro & Liskov 1999 §4.3, §4.5.1',
    violation: ({ node, before, after, saved }) =>
      firstBreach(REMEMBERED, ([field, name]) =>
        after[field] === before[field] || sameContent(saved()[field], after[field])
          ? undefined
          : `${node} does not save ${name}. After a restart, it could contradict its own messages.`,
      ),
  },

  'commit-has-quorum': {
    name: 'A commit has a quorum',
    says: 'A replica commits a request only with a quorum of COMMITs for the same view, sequence number and request.',
    cite: 'Castro & Liskov 1999 §4.2, committed-local',
    violation: (step) =>
      firstBreach(addedTo(step.before.committed, step.after.committed), (order) => {
        const votes = votesFor(step, 'Commit', order);
        return sendersOf(votes).length >= quorumIn(step)
          ? undefined
          : {
              says: `${step.node} commits ${assignment(order)}, but has matching COMMITs from ${tooFew(sendersOf(votes), quorumIn(step))}.`,
              evidence: arrivals(votes, 'COMMIT'),
              index: order.n,
            };
      }),
  },
};
