/** Picks out what happens in one round of a stalled run, in terms that apply to every protocol. */
import type { Protocol } from '../../../../engine/protocol.ts';
import { waitsOf } from '../../../../engine/waits.ts';
import { listInWords } from '../../../../engine/words.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../../engine/world.ts';
import { highestEpoch } from '../../../../simulator/liveness/time-scale.ts';
import type { BareMoment } from '../../../../simulator/liveness/stall.ts';

/** `name` is that of the timer that expired or of the message that arrived. */
export type RoundEvent = { readonly index: number; readonly node: NodeId; readonly name: string } & (
  | /** A timeout makes the node start a new epoch or ask for votes. `isShort`: it gives up an attempt that lacked a quorum. */
    {
      readonly kind: 'starts';
      readonly role: string;
      readonly epoch: number | undefined;
      readonly isShort: boolean;
      readonly sends: readonly string[];
    }
  | { readonly kind: 'timer'; readonly sends: readonly string[] }
  | { readonly kind: 'elected'; readonly title: 'leader' | 'primary'; readonly epoch: number | undefined }
  | { readonly kind: 'deposed'; readonly from: NodeId | undefined }
  | { readonly kind: 'lost' | 'refused' | 'ignored' | 'handled'; readonly from: NodeId }
);

function sentBetween(before: World, after: World): readonly Message[] {
  const old = new Set(before.inFlight.map(({ id }) => id));
  return after.inFlight.filter(({ id }) => !old.has(id));
}

function eventsAt(protocol: Protocol, before: World, moment: BareMoment): readonly RoundEvent[] {
  const { facts, names } = protocol;
  const nameOf = (id: string): string => names[id] ?? id;
  const { index, action, message, world } = moment;
  const timer = action?.kind === 'fire' ? action : undefined;
  const node = timer?.node ?? message?.to;
  if (node === undefined || node in world.byzantine) return [];
  const event = { index, node, name: nameOf(timer?.timer ?? message!.body.type) };
  const [was, is] = [nodeOf(before, node), nodeOf(world, node)];
  if (message && (action?.kind === 'lose' || !is.up)) return [{ ...event, kind: 'lost', from: message.from }];
  const [old, now] = [facts.node(was, before), facts.node(is, world)];
  const sent = sentBetween(before, world);
  const sends = [...new Set(sent.map(({ body }) => nameOf(body.type)))];
  const { epoch } = now;
  const isNewEpoch = (epoch ?? 0) > (old.epoch ?? 0);
  const changes: RoundEvent[] = [];
  if (old.leads && !now.leads) changes.push({ ...event, kind: 'deposed', from: message?.from });
  if (timer && (isNewEpoch || (now.isElecting && facts.quorums(is, world).length > 0))) {
    const wasAttempting = !old.leads && (old.isElecting || facts.quorums(was, before).length > 0);
    const isShort = wasAttempting && waitsOf(protocol, before, node).length > 0;
    changes.push({
      ...event,
      kind: 'starts',
      role: now.role,
      epoch: isNewEpoch ? epoch : undefined,
      isShort,
      sends,
    });
  }
  // A leader that starts a new epoch on a timeout of its own has won nothing.
  if (now.leads && (!old.leads || (isNewEpoch && !timer)))
    changes.push({ ...event, kind: 'elected', title: now.role === 'primary' ? 'primary' : 'leader', epoch });
  if (changes.length > 0) return changes;
  if (!message) return [{ ...event, kind: 'timer', sends }];
  const isRefused = sent.some((reply) => reply.to === message.from && facts.isRefusal(reply, world));
  const hasEffect =
    was.state !== is.state || sent.length > 0 || was.heard !== is.heard || was.timers !== is.timers;
  return [{ ...event, kind: isRefused ? 'refused' : hasEffect ? 'handled' : 'ignored', from: message.from }];
}

export interface StalledRound {
  readonly events: readonly RoundEvent[];
  /** The state at its end. */
  readonly world: World;
  readonly raisesEpoch: boolean;
  /** The nodes that never got their result. */
  readonly waiting: readonly NodeId[];
}

/** `moments` begins with the moment before the round. */
export function roundOf(
  protocol: Protocol,
  moments: readonly BareMoment[],
  waiting: readonly NodeId[],
): StalledRound {
  const { world } = moments.at(-1)!;
  return {
    events: moments.slice(1).flatMap((moment, i) => eventsAt(protocol, moments[i]!.world, moment)),
    world,
    waiting,
    raisesEpoch: highestEpoch(protocol, world) > highestEpoch(protocol, moments[0]!.world),
  };
}

export const eventsOf = <K extends RoundEvent['kind']>(
  { events }: StalledRound,
  kind: K,
): readonly (RoundEvent & { readonly kind: K })[] =>
  events.filter((event): event is RoundEvent & { readonly kind: K } => event.kind === kind);

/** The distinct nodes of some events, in order of their names. */
export const nodesIn = (events: readonly RoundEvent[]): readonly NodeId[] =>
  [...new Set(events.map(({ node }) => node))].sort();

/** The distinct senders of the messages among some events, in order of their names. */
export const sendersIn = (events: readonly RoundEvent[]): readonly NodeId[] =>
  [...new Set(events.flatMap((event) => ('from' in event ? (event.from ?? []) : [])))].sort();

/** Some nodes and a regular verb that agrees with them: `S1 rejects`, `S1 and S2 reject`. */
export const nodesWithVerb = (nodes: readonly NodeId[], verb: string): string =>
  `${listInWords(nodes)} ${verb}${nodes.length > 1 ? '' : 's'}`;
