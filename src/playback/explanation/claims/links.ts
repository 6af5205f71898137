/** Claims that link an action to its outcome: the messages that it stops, or why it stops none that matter. */
import { absenceInWords } from '../../../simulator/liveness/reach-in-words.ts';
import { absentees, obstacleAt } from '../../../simulator/liveness/reach.ts';
import { latest } from '../../../simulator/drivers/run.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { isActive } from '../../../engine/node-faults.ts';
import { listInWords, withVerb } from '../../../engine/words.ts';
import { indexOf, type NodeId, nodeOf } from '../../../engine/world.ts';
import { type MessageRecord, messagesUpTo, runStart } from '../../../simulator/timeline/messages.ts';
import { keyEventsBetween } from '../analysis/events.ts';
import type { Forecast } from '../analysis/forecast.ts';
import type { Result } from '../analysis/results.ts';
import { isDelivered, rootOf } from '../analysis/replacement.ts';
import { isHeartbeat, messageText } from '../display-text.ts';
import { claimKind } from './claim.ts';
import type { Compared } from './effects.ts';

interface Linked {
  readonly compared: Compared;
}

/** What is delivered after the fork in the run without the action, in the order of sending. */
function deliveriesWithout({ futures: { baseline, fork } }: Compared): readonly MessageRecord[] {
  const { run } = baseline()!.forecast;
  return messagesUpTo(run.branch, latest(run).index).filter(
    (one) => isDelivered(one) && one.ended!.index > fork.index,
  );
}

/** A result of the run without the action. */
interface Toward {
  readonly toward: Result;
}

/** The exchange that ends at a moment, from its first message on. */
const chainTo = (record: MessageRecord | undefined): readonly MessageRecord[] =>
  record ? [...chainTo(record.cause), record] : [];

/**
 * The first message to or from a lost node that arrives only without the action. It is on the way `toward` a result if
 * one is, and otherwise from a lost node. In rounds, one to a lost node counts too.
 */
export const neverArrives = claimKind(
  'never arrives',
  (context, { compared, toward }: Linked & { readonly toward?: Result | undefined }) => {
    const { lost, futures } = compared;
    if (lost.length === 0) return false;
    const sent = messagesUpTo(context.branch, context.index);
    const all = sent.filter(isDelivered);
    const arrived = all.filter(({ ended }) => ended!.index > futures.fork.index);
    // The workload need not make the same requests in both runs.
    const isOfLaterRequest = (one: MessageRecord): boolean => {
      const { by, index } = rootOf(one).sent;
      return by === 'workload' && index > futures.fork.index;
    };
    const isLike =
      (one: MessageRecord) =>
      ({ message: { from, to, body } }: MessageRecord): boolean =>
        from === one.message.from && to === one.message.to && body.type === one.message.body.type;
    const failed = sent.filter(
      (one) => !isDelivered(one) && (one.ended?.index ?? Infinity) > futures.fork.index,
    );
    const failureOf = (one: MessageRecord): MessageRecord | undefined =>
      failed
        .filter(isLike(one))
        .find((own) => isHeartbeat(context.protocol, own) === isHeartbeat(context.protocol, one));
    const isUnsent = (one: MessageRecord): boolean =>
      one.sent.index > futures.fork.index && !isActive(nodeOf(context.world, one.message.from));
    const isMissed = (one: MessageRecord): boolean =>
      lost.includes(one.message.from) !== lost.includes(one.message.to) &&
      !isOfLaterRequest(one) &&
      !arrived.some(isLike(one));
    const usual = deliveriesWithout(compared);
    const missed = usual.filter(isMissed);
    const news = missed.filter((one) => !isHeartbeat(context.protocol, one));

    const isOwn = lost.includes(toward?.owner ?? '');
    const onTheWay = chainTo(usual.find(({ ended }) => ended!.index === toward?.index)).filter((one) =>
      missed.includes(one),
    );
    const [inbound, outbound] = [true, false].map((isToLost) => {
      const some = onTheWay.filter(({ message }) => lost.includes(message.to) === isToLost);
      // A node's own result comes with the last message to it, and not with an election on the way.
      const ordered = isToLost && isOwn ? some.toReversed() : some;
      return ordered.find((one) => news.includes(one)) ?? ordered[0];
    });
    // A node that is cut off misses its own result by either direction.
    const usualFirst = isOwn
      ? (inbound ?? (isActive(nodeOf(context.world, toward!.owner!)) ? outbound : undefined))
      : (outbound ??
        news.find(({ message }) => lost.includes(message.from)) ??
        (context.protocol.inRounds && toward
          ? news.find(({ message }) => isActive(nodeOf(context.world, message.to)))
          : undefined));
    if (!usualFirst) return false;
    // This run may never come to that message, because it has lost an earlier one on the same link.
    const stopped = missed.filter((one) => isUnsent(one) || failureOf(one));
    const { from: sender, to: receiver } = usualFirst.message;
    const real = stopped.includes(usualFirst)
      ? usualFirst
      : stopped.find(({ message }) => message.from === sender && message.to === receiver);
    const first = real ?? usualFirst;
    const messages = (
      isUnsent(first) ? usual.filter(({ message }) => !lost.includes(message.to)) : real ? stopped : missed
    ).filter(
      (one) =>
        one.sent === first.sent &&
        one.message.from === first.message.from &&
        one.message.body.type === first.message.body.type,
    );
    const receivers = [...new Set(messages.map(({ message }) => message.to))].sort();
    const isNext = all.some(
      ({ message: { from, to, body } }) =>
        from === first.message.from && receivers.includes(to) && body.type === first.message.body.type,
    );
    const isAgain = all.some(
      ({ message }) =>
        message.sentAt < first.message.sentAt &&
        message.from === first.message.from &&
        isSameValue(message.body, first.message.body),
    );
    return {
      first,
      receivers,
      isOfOtherRun: !real,
      until: Math.max(...messages.map(failureOf).map((own) => (own?.ended ?? own?.sent)?.index ?? 0)),
      isNext: isNext && !isAgain,
      isAgain: isAgain && !isHeartbeat(context.protocol, first),
    };
  },
  ({ first, receivers, isNext, isAgain, isOfOtherRun, compared: { lost, futures } }, { protocol, world }) => {
    const { from, to } = first.message;
    const isSender = lost.includes(from);
    const absent = absentees(protocol, world, isSender ? to : from, isSender ? [from] : receivers);
    const name = `${isNext ? 'next ' : ''}${isHeartbeat(protocol, first) ? 'heartbeat' : `${messageText(protocol, first)} message`}`;
    if (isSender && first.sent.index > futures.fork.index && !isActive(nodeOf(world, from)))
      return `${absenceInWords(absent)}, so it does not ${isAgain ? 'resend' : 'send'} its ${name} to ${listInWords(receivers)}.`;
    const who = isSender ? listInWords(receivers) : receivers.length > 1 ? 'they' : 'it';
    const what = `${isSender ? 'its' : `${from}’s`} ${name}`;
    return isOfOtherRun
      ? `${absenceInWords(absent)}. Otherwise, ${who} would get ${what}.`
      : `${absenceInWords(absent)}, so ${who} ${receivers.length > 1 ? 'do' : 'does'} not get ${what}.`;
  },
);

/** The timeout that leads `toward` a result is that of a node that the action has stopped. */
export const neverExpires = claimKind(
  'never expires',
  ({ world }, { compared, toward }: Linked & Toward) => {
    const [root] = chainTo(deliveriesWithout(compared).find(({ ended }) => ended!.index === toward.index));
    const { action, index } =
      root?.sent ?? compared.futures.baseline()!.forecast.run.branch.moments[toward.index]!;
    return (
      action?.kind === 'fire' &&
      index > compared.futures.fork.index &&
      compared.lost.includes(action.node) &&
      !isActive(nodeOf(world, action.node)) && { node: action.node }
    );
  },
  ({ node }, { protocol, world }) =>
    protocol.inRounds
      ? `${node} is ${nodeOf(world, node).up ? 'paused' : 'down'}, so it does not finish the round.`
      : nodeOf(world, node).up
        ? `${node} is paused, so its timer stands still until it resumes.`
        : `${node} is down, so its timer never expires.`,
);

/** The claim's moment is the end of a trial, whose requester first asks nodes that do not answer. */
export const asksInVain = claimKind(
  'asks in vain',
  ({ protocol, world, branch, index }, { trial: { probe, from } }: { readonly trial: Forecast }) => {
    const requests = messagesUpTo(branch, index).filter(
      ({ message, sent }) => sent.index >= from && message.from === probe!.node,
    );
    const asked = requests.flatMap(({ sent, message }) => (sent.index === from ? message.to : []));
    const absent = absentees(protocol, world, probe!.node, asked);
    const hasRetried = requests.some(({ sent }) => sent.action!.kind === 'fire');
    return hasRetried && absent.length > 0 && absent.length === asked.length && { node: probe!.node, absent };
  },
  ({ node, absent }) =>
    `${node} would first ask ${listInWords(absent.map((one) => one.node))}. But ${absenceInWords(absent, node)}, so ${node} would have to time out and try elsewhere.`,
);

/** A client got the last reply before the action, in a protocol without a log that may still be on its way. */
export const hadFinished = claimKind(
  'had finished',
  (context, { compared: { futures, lost, costs, effects } }: Linked) => {
    const { protocol, branch } = context;
    const { index, world } = futures.fork;
    const isFault = lost.length > 0 || futures.actions.some(({ action }) => action!.kind === 'drop');
    const hasMore = branch.moments.slice(index + 1).some(({ by }) => by === 'workload');
    if (protocol.commitment || !isFault || hasMore || costs.length + effects.length > 0) return false;
    const client = keyEventsBetween(context, runStart(branch, index), index).findLast(
      ({ kind, subject }) =>
        (kind === 'completed' || kind === 'answered') && nodeOf(world, subject!).kind === 'client',
    )?.subject;
    return client !== undefined && protocol.waiting?.(world).length === 0 && { client };
  },
  ({ client }) => `No request was under way: ${client}’s last one had already ended.`,
);

/** The message whose loss makes its sender try again. */
export const goesUnanswered = claimKind(
  'goes unanswered',
  (_, { messages }: { readonly messages: readonly MessageRecord[] }) => {
    const failed = messages.filter((one) => !isDelivered(one));
    return (
      failed.length > 0 &&
      failed.every(({ message }) => message.from === failed[0]!.message.from) && { failed }
    );
  },
  ({ failed }, { protocol }) =>
    `${failed[0]!.message.from}’s ${messageText(protocol, failed[0]!)} does not reach ${listInWords(failed.map(({ message }) => message.to).sort())}.`,
);

/** Some of the last messages in the `evidence` of a result, or those that they answer, come from a lost node. */
export const sentInTime = claimKind(
  'sent in time',
  (context, { compared, evidence }: Linked & { readonly evidence: readonly MessageRecord[] }) => {
    const { lost, futures } = compared;
    // In rounds, the messages of a later round count as much as those that were sent.
    if (context.protocol.inRounds && neverArrives(context, { compared })) return false;
    const last = evidence.filter((one) => one.message.body.type === evidence.at(-1)!.message.body.type);
    const areAnswers = new Set(last.map(({ message: { from } }) => from)).size > 1;
    const message = [...last, ...(areAnswers ? last.flatMap(({ cause }) => cause ?? []) : [])].find(
      (one) =>
        lost.includes(one.message.from) &&
        !lost.includes(one.message.to) &&
        isDelivered(one) &&
        one.sent.index <= futures.fork.index,
    );
    return message && { message };
  },
  ({ message }, { protocol }) =>
    `${message.message.from} had already sent its ${messageText(protocol, message)} message.`,
);

/** Unless a request is made, the lost nodes would have been silent anyway. */
export const sendsNothing = claimKind(
  'sends nothing',
  ({ world }, { compared: { lost, futures } }: Linked) => {
    if (lost.length === 0 || !world.nodes.some(isActive)) return false;
    const { run } = futures.baseline()!.forecast;
    const isSilent = messagesUpTo(run.branch, latest(run).index).every(
      ({ message, ended }) =>
        !lost.includes(message.from) || (ended?.index ?? Infinity) <= futures.fork.index,
    );
    const hasSent = (id: NodeId): boolean => nodeOf(world, id).sent.some(Boolean);
    const hasHeard = (id: NodeId): boolean =>
      world.nodes.some(({ sent }) => sent[indexOf(world.setup.cluster, id)]);
    return isSilent && { nodes: lost, onlyListen: lost.every((id) => hasHeard(id) && !hasSent(id)) };
  },
  ({ nodes, onlyListen }) =>
    `${onlyListen ? `So far ${withVerb(nodes, 'has', 'have')} only listened, and ${nodes.length > 1 ? 'have' : 'has'}` : withVerb(nodes, 'has', 'have')} nothing to send${onlyListen ? '' : ' for now'}, so no other node waits for ${nodes.length > 1 ? 'them' : 'it'}.`,
);

export const alreadyOut = claimKind(
  'already out',
  (
    context,
    {
      compared: {
        futures: { actions, fork },
        witness,
        lost,
        regained,
      },
    }: Linked,
  ) => {
    const before = absentees(context.protocol, fork.world, witness, fork.world.setup.cluster.ids).flatMap(
      ({ node, oneWay }) => (oneWay ? [] : node),
    );
    const targets = actions.flatMap(({ action }): readonly NodeId[] => {
      if (action!.kind === 'cut')
        return action.links[0]!.filter((id) => action.links.every((link) => link.includes(id)));
      return action!.kind === 'crash' || action!.kind === 'pause' ? [action.node] : [];
    });
    const isClient = (id: NodeId): boolean => nodeOf(fork.world, id).kind === 'client';
    // Clients do not talk to each other.
    const nodes = [...new Set(targets)].filter(
      (id) => before.includes(id) && !(isClient(id) && isClient(witness)),
    );
    const obstacles = [...new Set(nodes.map((id) => obstacleAt(context.protocol, fork.world, id)))];
    return (
      regained.length === 0 &&
      // In rounds, no one node's reach stands for that of the others.
      !(context.protocol.inRounds && obstacles.includes(undefined)) &&
      lost.every((id) => nodes.includes(id)) &&
      nodes.length > 0 && { nodes, witness, obstacle: obstacles.length === 1 ? obstacles[0] : undefined }
    );
  },
  ({ nodes, witness, obstacle }) =>
    `${withVerb(nodes, 'was', 'were')} already ${obstacle ?? `out of ${witness}’s reach`}.`,
);
