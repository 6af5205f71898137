/** Finds a node's attempt to reach the others: the messages of one step, and the replies to them. */
import type { Run } from '../../../simulator/drivers/run.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import type { NodeId } from '../../../engine/world.ts';
import { endOf, type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';

export interface ContactAttempt {
  readonly node: NodeId;
  readonly sent: number;
  /** The moment by which all its messages have ended, except those that wait at a paused node. */
  readonly at: number;
  /** The replies, and the requests that got none. */
  readonly messages: readonly MessageRecord[];
}

/** The attempts in which a message failed between two moments, in the order of sending. */
export function failedAttempts({ branch }: Run, from: number, to = -1): readonly ContactAttempt[] {
  const last = branch.moments.at(to)!;
  const records = messagesUpTo(branch, last.index);
  const isHeld = ({ ended, message }: MessageRecord): boolean => !ended && isWaiting(last.world, message);
  const failed = records.filter(
    (one) => isHeld(one) || (one.ended && one.ended.index > from && endOf(one.ended) !== 'delivered'),
  );
  return [...new Map(failed.map((one) => [`${one.sent.index} ${one.message.from}`, one])).values()].flatMap(
    ({ sent, message: { from: node, body } }) => {
      const requests = records.filter(
        (one) => one.sent === sent && one.message.from === node && one.message.body.type === body.type,
      );
      const messages = requests.map(
        (request) =>
          records.find(({ cause, message }) => cause === request && message.to === node) ?? request,
      );
      if (messages.some((one) => !one.ended && !isHeld(one))) return [];
      return {
        node,
        sent: sent.index,
        messages,
        at: Math.max(from, sent.index, ...messages.map(({ ended }) => ended?.index ?? 0)),
      };
    },
  );
}

/** For a node that only listens: the first message from each sender that did not reach it. `at` is no earlier than `earliest`. */
export function missedBy(
  node: NodeId,
  attempts: readonly ContactAttempt[],
  earliest: number,
): ContactAttempt | undefined {
  const lost = attempts
    .flatMap(({ messages }) => messages)
    .filter(({ message, ended }) => message.to === node && ended && endOf(ended) === 'lost');
  const messages = lost.filter(
    (one) =>
      one.message.body.type === lost[0]!.message.body.type &&
      lost.find(({ message }) => message.from === one.message.from) === one,
  );
  return (
    messages[0] && {
      node,
      messages,
      sent: messages[0].sent.index,
      at: Math.max(earliest, ...messages.map(({ ended }) => ended!.index)),
    }
  );
}
