/** Claims about a dropped message, and about what makes up for it. */
import { absenceInWords } from '../../../simulator/liveness/reach-in-words.ts';
import { absentees } from '../../../simulator/liveness/reach.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import { isSameValue } from '../../../engine/facts.ts';
import { isWaiting } from '../../../engine/node-faults.ts';
import { needsOf, type QuorumNeed } from '../../../engine/quorum.ts';
import { waitsOf } from '../../../engine/waits.ts';
import { teachingOf } from '../../../engine/teaching.ts';
import { displayName } from '../../../engine/view-model.ts';
import { roundTripIn } from '../analysis/differences.ts';
import { listInWords, pluralOf, withVerb } from '../../../engine/words.ts';
import { type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { type MessageRecord, sentBetween } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { arrivalOf, isDelivered, rootOf, timerBehind } from '../analysis/replacement.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { isHeartbeat, messageText } from '../display-text.ts';
import { claimKind, type RunContext } from './claim.ts';

export interface Loss {
  readonly dropped: MessageRecord;
  readonly replacement: MessageRecord;
}

/** Heartbeats are all alike, and neither one nor its answer is sent because of another. */
export function isResent(protocol: Protocol, { dropped, replacement }: Loss): boolean {
  const [a, b] = [dropped.message, replacement.message];
  return (
    a.from === b.from &&
    isSameValue(a.body, b.body) &&
    replacement.sent.index > dropped.ended!.index &&
    !isHeartbeat(protocol, replacement) &&
    !(replacement.cause && isHeartbeat(protocol, replacement.cause))
  );
}

export const madeUpFor = claimKind(
  'made up for',
  (_, { losses }: { readonly losses: readonly Loss[] }) =>
    losses.length > 0 &&
    losses.every(
      ({ dropped, replacement }) =>
        isDelivered(replacement) &&
        (replacement.message.to === dropped.message.to ||
          isSameValue(replacement.message.body, dropped.message.body)) &&
        replacement.ended!.index > dropped.ended!.index,
    ),
  ({ losses }, { protocol }) => {
    const { dropped, replacement } = losses[0]!;
    const [{ from }, name] = [replacement.message, messageText(protocol, replacement)];
    const isUniform = losses.every(
      (one) => one.replacement.message.from === from && messageText(protocol, one.replacement) === name,
    );
    if (!isUniform) return 'Later messages make up for the losses';
    if (losses.every((loss) => isResent(protocol, loss))) return `${from} sends the lost ${name} again`;
    const isNext =
      dropped.message.from === from && dropped.message.body.type === replacement.message.body.type;
    return `${isNext ? `A later ${name} from ${from}` : `${from}’s ${name}`} makes up for the ${losses.length > 1 ? 'losses' : 'loss'}`;
  },
);

/** A timer that expires after moment `since` begins the exchange that leads to `record`. */
export const retry = claimKind(
  'retry',
  (context, { record, since }: { readonly record: MessageRecord; readonly since: number }) => {
    const [root, timer] = [rootOf(record), timerBehind(record)];
    const epochIn = (world: World): number | undefined =>
      context.protocol.facts.node(nodeOf(world, root.message.from), world).epoch;
    const epoch = epochIn(root.sent.world);
    return (
      timer !== undefined &&
      root.sent.index > since && {
        root,
        timer,
        higher:
          (epoch ?? 0) > (epochIn(context.branch.moments[since]!.world) ?? Infinity) ? epoch : undefined,
      }
    );
  },
  ({ record, root, timer, higher }, { protocol, branch }) => {
    const sent = sentBetween(branch.moments[root.sent.index - 1]!.world, root.sent.world);
    const receivers = isHeartbeat(protocol, root)
      ? [root.message.to]
      : sent.flatMap(({ from, to, body }) => (to !== from && body.type === root.message.body.type ? to : []));
    const [first, last] = [root, record].map((one) => messageText(protocol, one));
    const sends = `${root.message.from}’s ${displayName(protocol, timer)} timer expires, and it sends a new ${first} to ${listInWords([...new Set(receivers)].sort())}${higher === undefined ? '' : ` in a higher ${protocol.epoch}, ${higher}`}`;
    return first === last && root.message.from === record.message.from
      ? `${sends}.`
      : `${sends}. ${record.message.from === root.message.from ? `The answer makes it send ${last}` : `That leads to ${record.message.from}’s ${last}`}.`;
  },
);

/** How much later the receiver gets the replacement than it would have got the dropped message. */
export const arrivesLater = claimKind(
  'arrives later',
  ({ branch }, { dropped, replacement, baseline }: Loss & { readonly baseline: Run }) => {
    const delay = Math.round(replacement.ended!.world.now - arrivalOf(baseline, dropped)!.world.now);
    const { to } = replacement.message;
    const [was, is] = [branch.moments[replacement.ended!.index - 1]!, replacement.ended!].map(
      ({ world }) => nodeOf(world, to).timers,
    );
    // It restarts a timer that has been running since before the loss.
    const timer = Object.keys(was!).find(
      (name) =>
        was![name]!.startedAt <= dropped.ended!.world.now &&
        is![name] &&
        is![name].startedAt > was![name]!.startedAt,
    );
    return delay > 0 && to === dropped.message.to && { delay, timer };
  },
  ({ dropped, replacement, delay, timer }, { protocol }) => {
    const { to, body } = dropped.message;
    const inTime =
      timer === undefined ? '' : `, but before ${to}’s ${displayName(protocol, timer)} timer expires`;
    return isHeartbeat(protocol, dropped) && isHeartbeat(protocol, replacement)
      ? `${dropped.message.from} sends its ${displayName(protocol, body.type)} at regular intervals. The next one arrives ${delay} ms later than the lost one would have${inTime}.`
      : `That ${messageText(protocol, replacement)} arrives ${delay} ms later than the lost message would have${inTime}.`;
  },
);

interface Dropped {
  readonly dropped: MessageRecord;
  /** All messages of the run. */
  readonly records: readonly MessageRecord[];
}

const isWelcome = ({ protocol }: RunContext, one: MessageRecord): boolean =>
  isDelivered(one) && !protocol.facts.isRefusal(one.message, one.sent.world);

/** The same message from other senders: it says the same, or answers the same request, at about the same time. */
function twinsOf(context: RunContext, { dropped, records }: Dropped): readonly MessageRecord[] {
  const { from, to, body, sentAt } = dropped.message;
  const gap = ({ message }: MessageRecord): number => Math.abs(message.sentAt - sentAt);
  const twins = records.filter(
    (one) =>
      one.message.to === to &&
      one.message.from !== from &&
      one.message.body.type === body.type &&
      isWelcome(context, one) &&
      gap(one) <= roundTripIn(context.world) &&
      (isSameValue(one.message.body, body) ||
        (one.cause?.message.from === to && one.cause.sent === dropped.cause?.sent)),
  );
  return [
    ...new Map(twins.toSorted((a, b) => gap(b) - gap(a)).map((one) => [one.message.from, one])).values(),
  ];
}

/** The answers to the rest of the broadcast that the dropped message was part of. */
const answersOf = (
  context: RunContext,
  { dropped: { message, sent }, records }: Dropped,
): readonly MessageRecord[] => [
  ...new Map(
    records
      .filter(
        (one) =>
          one.cause?.sent === sent &&
          one.cause.message.body.type === message.body.type &&
          one.cause.message.to !== message.to &&
          one.message.to === message.from &&
          isWelcome(context, one),
      )
      .map((one) => [one.message.from, one]),
  ).values(),
];

function hasNoEffect({ branch }: Run, arrival: Moment): boolean {
  const [was, is] = [branch.moments[arrival.index - 1]!, arrival].map(({ world }) => {
    const { state, heard, sent, timers } = nodeOf(world, arrival.message!.to);
    return [state, heard, sent, timers];
  });
  return isSameValue(was, is);
}

function quorumAt(
  { protocol, branch }: RunContext,
  { ended }: MessageRecord,
  node: NodeId,
  missing: NodeId,
  messages: readonly MessageRecord[],
) {
  const { world } = ended!;
  const declared = needsOf(protocol, world, nodeOf(world, node));
  const isClient = nodeOf(world, node).kind === 'client';
  if (isClient && !protocol.waiting?.(world).includes(node)) return undefined;
  // A client of a replicated log declares no quorum, but counts the replies that it has.
  const [need, joint]: readonly QuorumNeed[] =
    isClient && declared.length === 0
      ? waitsOf(protocol, world, node).map(({ had, missing: rest, needed }) => ({
          voters: [...had, ...rest].sort(),
          needed,
          noun: 'replica',
        }))
      : declared;
  if (!need || joint || !need.voters.includes(missing) || messages.length === 0) return undefined;
  // One phase or ballot may need more than the usual quorum.
  const isUnusual = world.nodes
    .flatMap((one) => protocol.facts.quorums(one, world))
    .some(({ awaits, needed }) => awaits === messages[0]!.message.body.type && needed > need.needed);
  if (isUnusual) return undefined;
  // Those that come after the quorum is complete play no part.
  const first = messages
    .filter(({ message }) => need.voters.includes(message.from))
    .toSorted((a, b) => a.ended!.index - b.ended!.index)
    .slice(0, Math.max(1, need.needed - Number(need.voters.includes(node))));
  const members = need.voters.filter((id) => id === node || first.some(({ message }) => message.from === id));
  // A client that has gone on to its next phase no longer counts these replies.
  const isIgnored = (one: MessageRecord): boolean =>
    isClient && hasNoEffect({ protocol, branch }, one.ended!);
  return members.length < need.needed || first.length === 0 || first.some(isIgnored)
    ? undefined
    : {
        node,
        need,
        members,
        messages: first,
        until: first.at(-1)!.ended!.index,
        noun: need.noun ?? nodeOf(world, missing).kind,
      };
}

/** A vote counts at its receiver, and a request at its sender. */
export const anotherQuorum = claimKind(
  'another quorum',
  (context, terms: Dropped & { readonly isHeadline?: true }) => {
    const { dropped } = terms;
    const { from, to } = dropped.message;
    if (isHeartbeat(context.protocol, dropped)) return false;
    const isVote =
      needsOf(context.protocol, context.world, nodeOf(context.world, from)).some(
        ({ isBroadcast }) => isBroadcast,
      ) && !context.protocol.facts.node(nodeOf(dropped.sent.world, from), dropped.sent.world).leads;
    return (
      quorumAt(context, dropped, to, from, twinsOf(context, terms)) ??
      (!isVote && quorumAt(context, dropped, from, to, answersOf(context, terms)))
    );
  },
  ({ dropped, node, need, members, noun, isHeadline }, { protocol }) => {
    if (isHeadline) return `${node} has a quorum without that message`;
    const others = members.filter((id) => id !== node);
    const heard =
      node === dropped.message.from
        ? `${withVerb(others, 'answers', 'answer')} its ${messageText(protocol, dropped)}`
        : `it hears from ${listInWords(others)}`;
    return `${node} needs ${need.needed} of the ${need.voters.length} ${pluralOf(noun)}${teachingOf(protocol).quorumFor ?? ''}${members.includes(node) ? ', itself included' : ''}, and ${heard}.`;
  },
);

/** The result is that of `node`, and the dropped messages were for others. */
export const forAnother = claimKind(
  'for another',
  (_, { dropped, node }: { readonly dropped: readonly MessageRecord[]; readonly node: NodeId }) =>
    dropped.length > 0 && dropped.every(({ message: { from, to } }) => from !== node && to !== node),
  ({ dropped, node }) =>
    `The lost ${dropped.length > 1 ? 'messages were' : 'message was'} for ${listInWords([...new Set(dropped.map(({ message }) => message.to))].sort())}, not for ${node}.`,
);

export const doomed = claimKind(
  'doomed',
  ({ protocol }, { dropped, baseline }: { readonly dropped: MessageRecord; readonly baseline: Run }) => {
    const { from, to, lost } = dropped.message;
    const absent = absentees(protocol, dropped.ended!.world, from, [to]);
    const isHeld = isWaiting(dropped.ended!.world, dropped.message);
    return !arrivalOf(baseline, dropped) && (absent.length > 0 || lost !== '') && { absent, isHeld };
  },
  ({ dropped, absent, isHeld }) =>
    isHeld
      ? `${dropped.message.to} is paused, so it would not have read the message before it resumes.`
      : `The message would not have arrived anyway${absent.length > 0 ? `, because ${absenceInWords(absent, dropped.message.from)}` : ''}.`,
);

export const redundant = claimKind(
  'redundant',
  ({ protocol }, { dropped, baseline }: { readonly dropped: MessageRecord; readonly baseline: Run }) => {
    const arrival = arrivalOf(baseline, dropped);
    return arrival && !isHeartbeat(protocol, dropped) && hasNoEffect(baseline, arrival);
  },
  ({ dropped }) => `${dropped.message.to} would have done nothing with that message.`,
);

export const refusedAnyway = claimKind(
  'refused anyway',
  ({ protocol }, { dropped, baseline }: { readonly dropped: MessageRecord; readonly baseline: Run }) => {
    const arrival = arrivalOf(baseline, dropped);
    const sent = arrival ? sentBetween(baseline.branch.moments[arrival.index - 1]!.world, arrival.world) : [];
    return sent.length > 0 && sent.every((reply) => protocol.facts.isRefusal(reply, arrival!.world));
  },
  ({ dropped }) => `${dropped.message.to} would only have refused that message.`,
);

/** The claim's moment is the delivery of a message that its receiver has had before. */
export const harmlessCopy = claimKind(
  'harmless copy',
  ({ protocol: { facts }, branch, index, moment: { message } }) => {
    const [was, is] = branch.moments.slice(index - 1, index + 1).map(({ world }) => {
      const node = nodeOf(world, message!.to);
      return [facts.node(node, world), facts.log(node)?.last, facts.quorums(node, world)];
    });
    return isSameValue(was, is) && { until: index };
  },
  (_, { protocol, moment: { message } }) =>
    `${message!.to} gets the ${displayName(protocol, message!.body.type)} again, and neither its role nor any tally changes.`,
);
