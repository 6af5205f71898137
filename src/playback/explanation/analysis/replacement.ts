/** Finds the message that does the work of a dropped one. */
import { latest, type Run } from '../../../simulator/drivers/run.ts';
import { entryAt, isSameValue } from '../../../engine/facts.ts';
import { type Node, nodeOf, type World } from '../../../engine/world.ts';
import { endOf, type MessageRecord, messagesUpTo } from '../../../simulator/timeline/messages.ts';
import type { Moment } from '../../../simulator/timeline/timeline.ts';
import { isHeartbeat } from '../display-text.ts';
import { waitingIn } from './forecast.ts';

/** The first message of the exchange that led to this one. */
export const rootOf = (record: MessageRecord): MessageRecord =>
  record.cause ? rootOf(record.cause) : record;

/** The timer that began that exchange, if one did. */
export function timerBehind(record: MessageRecord): string | undefined {
  const { action } = rootOf(record).sent;
  return action?.kind === 'fire' ? action.timer : undefined;
}

export const isDelivered = ({ ended }: MessageRecord): boolean =>
  ended !== undefined && endOf(ended) === 'delivered';

/** The moment at which a message reaches its receiver. */
export const arrivalOf = ({ branch }: Run, { message, sent }: MessageRecord): Moment | undefined =>
  branch.moments
    .slice(sent.index)
    .find((moment) => moment.message?.id === message.id && endOf(moment) === 'delivered');

/** Tests for each thing that a delivery gives its receiver. An acknowledgment or a heartbeat may give it nothing. */
function gainsOf(
  { protocol, branch }: Run,
  { index, message, world: after }: Moment,
): readonly ((world: World) => boolean)[] {
  const { facts } = protocol;
  const id = message!.to;
  const own = (world: World) => facts.node(nodeOf(world, id), world);
  const log = (world: World) => facts.log(nodeOf(world, id));
  const [{ vote, decision, leads, isElecting, epoch }, { last = 0, committed = 0 } = {}] = [
    own(after),
    log(after),
  ];
  const tests = [
    (world: World) => vote === undefined || isSameValue(own(world).vote, vote),
    (world: World) => decision === undefined || isSameValue(own(world).decision, decision),
    (world: World) => !leads || own(world).leads,
    (world: World) => isElecting || !own(world).isElecting || own(world).epoch !== epoch,
    (world: World) => (log(world)?.committed ?? 0) >= committed,
    (world: World) =>
      last < (log(world)?.first ?? 1) ||
      isSameValue(entryAt(log(world), last)?.value, entryAt(log(after), last)?.value),
    (world: World) =>
      nodeOf(world, id).kind !== 'client' ||
      waitingIn(protocol, after).includes(id) ||
      !waitingIn(protocol, world).includes(id),
  ];
  return tests.filter((test) => !test(branch.moments[index - 1]!.world));
}

/**
 * The first message after which the receiver has what the dropped one gives it in `baseline`. If that is nothing, it is
 * the next of its type on the link, provided that it says the same or that a timer repeats the exchange.
 */
export function replacementOf(
  run: Run,
  records: readonly MessageRecord[],
  dropped: MessageRecord,
  baseline: Run,
): MessageRecord | undefined {
  const arrival = arrivalOf(baseline, dropped);
  // In synchronous rounds, a message that misses its round is lost for good.
  if (!arrival || run.protocol.inRounds) return undefined;
  const { from, to, body } = dropped.message;
  const since = dropped.ended!.index;
  const later = records
    // What its sender had sent before it was never meant to replace it.
    .filter(
      (one) =>
        one.message.to === to &&
        isDelivered(one) &&
        one.ended!.index > since &&
        (one.message.from !== from || one.sent.index >= dropped.sent.index),
    )
    .sort((a, b) => a.ended!.index - b.ended!.index);
  const gains = gainsOf(baseline, arrival);
  const isGained = ({ world }: Moment): boolean => gains.every((test) => test(world));
  const giver =
    gains.length > 0 &&
    later.find(({ ended }) => isGained(ended!) && !isGained(run.branch.moments[ended!.index - 1]!));
  // In a later epoch, another kind of message belongs to another story.
  const epochAt = ({ world }: Moment, id = to): number | undefined =>
    run.protocol.facts.node(nodeOf(world, id), world).epoch;
  if (giver && (giver.message.body.type === body.type || epochAt(giver.ended!) === epochAt(arrival)))
    return giver;
  const nextRequest =
    run.branch.moments.slice(since).find(({ action }) => action?.kind === 'command') ?? latest(run);
  const next = later.find((one) => {
    if (one.message.from !== from || one.message.body.type !== body.type) return false;

    if (isHeartbeat(run.protocol, dropped) && isHeartbeat(run.protocol, one)) return true;
    const { sent } = rootOf(one);
    const timer = timerBehind(one);
    // A timeout that comes anyway is no answer to the loss, unless it is the same periodic one.
    const comesAnyway = baseline.branch.moments
      .slice(dropped.sent.index)
      .some(({ action, world }) => world.now === sent.world.now && isSameValue(action, sent.action));
    if (comesAnyway)
      return (
        gains.length === 0 &&
        timer !== undefined &&
        timer === timerBehind(dropped) &&
        epochAt(one.sent, from) === epochAt(dropped.sent, from)
      );
    return (
      isSameValue(one.message.body, body) ||
      (timer !== undefined && sent.index > since && sent.index <= nextRequest.index)
    );
  });
  // A client that gets no reply tries another server.
  const isRetry = (one: MessageRecord): boolean =>
    one.message.from === from &&
    one.sent.index > since &&
    !one.cause &&
    isDelivered(one) &&
    isSameValue(one.message.body, body);
  const retry = nodeOf(arrival.world, from).kind === 'client' ? records.find(isRetry) : undefined;
  return retry && timerBehind(retry) !== undefined && retry.sent.index < (next?.sent.index ?? Infinity)
    ? retry
    : next;
}

/** The request that a client's timer repeats after moment `since`, if that is what puts the committed entry at `position`. */
export function retryBehind(run: Run, since: number, position: number): MessageRecord | undefined {
  const {
    protocol: { facts, commitment },
    branch,
  } = run;
  const { world, history, index } = latest(run);
  const entry = commitment?.log(world, history).at(position);
  if (!entry) return undefined;
  const holds = (node: Node): boolean => {
    const own = entryAt(facts.log(node), position);
    return isSameValue(own?.value, entry.value) && own?.epoch === (entry.epoch ?? own?.epoch);
  };
  const append = branch.moments.slice(since).find((one) => one.world.nodes.some(holds));
  const arrived = append && messagesUpTo(branch, index).find(({ ended }) => ended?.index === append.index);
  const root = arrived && rootOf(arrived);
  return root &&
    root.sent.index > since &&
    timerBehind(root) !== undefined &&
    nodeOf(world, root.message.from).kind === 'client'
    ? root
    : undefined;
}
