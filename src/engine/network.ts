/** The simulated network. A message's latency and loss are drawn from the seed when it is sent. */
import { roll } from './random.ts';
import type { Link } from './action.ts';
import { type Body, indexOf, linkKey, type Message, messageId, type Setup, type World } from './world.ts';

/** Salts that make the random draws for one message independent. */
const LATENCY = 1;
const LOSS = 2;
const WHERE = 3;
const DUPLICATION = 4;

/** Creates the n-th message between two nodes (by index), and decides when it arrives or is lost. */
export function dispatch(
  setup: Setup,
  network: Setup['network'],
  cuts: readonly number[],
  from: number,
  to: number,
  n: number,
  now: number,
  body: Body,
): Message {
  const link = linkKey(from, to);
  const { ids } = setup.cluster;
  const usual =
    network.latencyMin + roll(setup.seed, LATENCY, link, n) * (network.latencyMax - network.latencyMin);
  const flight = network.slow ? usual + (network.slow[link] ?? 0) : usual;
  let endsAt = now + flight;
  let lost: Message['lost'] = '';
  if ((cuts[from]! & (1 << to)) !== 0) {
    endsAt = now + flight / 2;
    lost = 'cut';
  } else if (network.loss > 0 && roll(setup.seed, LOSS, link, n) < network.loss) {
    endsAt = now + flight * (0.3 + 0.4 * roll(setup.seed, WHERE, link, n));
    lost = 'loss';
  }
  return { id: messageId(from, to, n), from: ids[from]!, to: ids[to]!, body, sentAt: now, endsAt, lost };
}

/** Whether the network duplicates the n-th message on a link. */
export function isDuplicated(
  setup: Setup,
  network: Setup['network'],
  from: number,
  to: number,
  n: number,
): boolean {
  return network.duplication > 0 && roll(setup.seed, DUPLICATION, linkKey(from, to), n) < network.duplication;
}

/** Inserts a message in place, keeping the list sorted by `endsBefore`. */
export function enqueue(inFlight: Message[], message: Message): void {
  let at = inFlight.length;
  while (at > 0 && endsBefore(message, inFlight[at - 1]!)) at--;
  if (at === inFlight.length) inFlight.push(message);
  else inFlight.splice(at, 0, message);
}

/** Orders messages in flight by end time, then by id. */
export function endsBefore(a: Message, b: Message): boolean {
  return a.endsAt < b.endsAt || (a.endsAt === b.endsAt && a.id < b.id);
}

/** Applies new cuts: a message that has not passed the midpoint of a cut link is lost there. On the `stopped` links, every message is. */
export function applyCuts(
  world: World,
  cuts: readonly number[],
  stopped: readonly Link[],
): readonly Message[] {
  const { index } = world.setup.cluster;
  const result: Message[] = [];
  for (const message of world.inFlight) {
    const severed =
      message.lost === '' && (cuts[index.get(message.from)!]! & (1 << index.get(message.to)!)) !== 0;
    const middle = (message.sentAt + message.endsAt) / 2;
    const isCaught =
      world.now <= middle || stopped.some(([from, to]) => from === message.from && to === message.to);
    enqueue(result, severed && isCaught ? { ...message, endsAt: middle, lost: 'cut' } : message);
  }
  return result;
}

/** The settings in which these links, or all, are slower by `by` ms. Messages in flight keep their times. */
export function withSlowLinks(
  { setup: { cluster }, network }: World,
  links: readonly Link[] | undefined,
  by: number,
): World['network'] {
  if (!network.slow && by <= 0) return network;
  const { slow: before, ...rest } = network;
  const slow = links ? { ...before } : {};
  for (const [from, to] of links ?? []) {
    const key = linkKey(indexOf(cluster, from), indexOf(cluster, to));
    if (by > 0) slow[key] = by;
    else delete slow[key];
  }
  return Object.keys(slow).length > 0 ? { ...rest, slow } : rest;
}
