/** Lesson claims and verbs for Multi-Paxos. */
import type { ClaimContext, ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { Message, NodeId, World, Node } from '../../engine/world.ts';
import { chosenIn, type PaxosHistory, type Server } from './history.ts';
import type { ClientState } from '../kit/client.ts';
import {
  claim,
  fireTimerReaching,
  isBetween,
  messagesWere,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import { entryValue, hasNoted, leaderClaim, logEntries, logFact } from '../kit/fact-claims.ts';
import { allNodes, ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import { leaderClaims, leaderVerbs, requireLeader } from '../kit/leader-phrases.ts';
import { knows, type PaxosBody } from './state.ts';
import { tallyOf } from './tallies.ts';

export const servers = ofKind<Server>('server');

const namesOf = (world: World, nodes: unknown): readonly NodeId[] =>
  servers.named(world, nodes).map(({ id }) => id);

const commandIn = (server: Server, slot: number): string | undefined =>
  server.state.log.at(slot)?.entry.command;

/** The values chosen in a slot according to the history. There can be two only with a rule off. */
function chosenAt({ history, world }: ClaimContext, slot: number): readonly string[] {
  const votes = chosenIn(history as PaxosHistory, slot, world);
  return [...new Set(votes.map(({ entry }) => entry.command))];
}

function knowledge({ world }: ClaimContext, node: NodeId, slot: number, expected: boolean): ClaimResult {
  const { state } = servers.at(world, node);
  if (knows(state, slot) === expected) return true;
  return expected
    ? `${node} knows ${state.chosen === 0 ? 'of no slot' : `slots up to ${state.chosen}`}${state.chosenAfterGap.length > 0 ? ` and ${state.chosenAfterGap.join(' ')}` : ''}`
    : `${node} knows that ${commandIn(servers.at(world, node), slot)} is chosen there`;
}

/** A server's number of promises, or a client's number of completed requests. */
function answersOf(node: Node): number {
  if (node.kind === 'server') return (node as Server).state.promises.length;
  const { nextSeq, pending } = node.state as ClientState;
  return nextSeq - 1 - (pending ? 1 : 0);
}

type OfNodes = Readonly<Record<'nodes', unknown>>;

export const claims: readonly ClaimSpec[] = [
  ...leaderClaims,
  leaderClaim('ballot'),
  valueClaim(servers, 'ballot of {nodes} is {number}', 'ballot of S2 is 4', ({ state }) => state.np),
  valueClaim(servers, 'slots of {nodes} are {text}', 'slots of S1 are 3 3 - 3', logEntries('epoch')),
  valueClaim(servers, 'slot {number} of {node} is {word}', 'slot 2 of S1 is b', entryValue),
  claim<{ number: number; node: NodeId }>(
    'slot {number} of {node} is empty',
    'slot 3 of S1 is empty',
    ({ world }, { number, node }) => {
      const command = commandIn(servers.at(world, node), number);
      return unless(command === undefined, `it holds ${command}`);
    },
  ),
  claim<{ number: number }>('slot {number} is chosen', 'slot 2 is chosen', (context, { number }) =>
    unless(chosenAt(context, number).length > 0, 'no value has a majority in one ballot'),
  ),
  claim<{ number: number }>('slot {number} is not chosen', 'slot 4 is not chosen', (context, { number }) => {
    const values = chosenAt(context, number);
    return unless(values.length === 0, `${listInWords(values)} is chosen there`);
  }),
  claim<{ word: string; number: number }>(
    '{word} is chosen at slot {number}',
    'b is chosen at slot 2',
    (context, { word, number }) => {
      const values = chosenAt(context, number);
      return unless(
        values.includes(word),
        values.length === 0 ? 'nothing is chosen there' : `${listInWords(values)} is`,
      );
    },
  ),
  claim<{ node: NodeId; number: number }>('{node} knows slot {number}', 'S2 knows slot 3', (context, args) =>
    knowledge(context, args.node, args.number, true),
  ),
  claim<{ node: NodeId; number: number }>(
    '{node} does not know slot {number}',
    'S2 does not know slot 3',
    (context, { node, number }) => knowledge(context, node, number, false),
  ),
  valueClaim(
    servers,
    'executed of {nodes} is {number}',
    'executed of S1 is 3',
    ({ state }) => state.executed,
  ),
  valueClaim(servers, 'commit of {nodes} is {number}', 'commit of S1 is 3', logFact('committed')),
  claim('{node} refused {node}', 'S2 refused S1', hasNoted('refused')),
  valueClaim(allNodes, 'replies to {node} are {number}', 'replies to C1 are 2', answersOf),
  messagesWere('Accept'),
];

type Flight = Message<PaxosBody>;

/** Adapts a predicate on Multi-Paxos messages to untyped ones. */
const isFlight = (which: (message: Flight) => boolean) => (message: Message) => which(message as Flight);

/** Runs phase 1. Prepares to servers other than `voters` are dropped. */
function campaign(driver: ScriptDriver, id: NodeId, voters: readonly NodeId[]): void {
  const { ballot } = servers.at(driver.world, id).state;
  const isOfPhase1 = isFlight(({ from, to, body }) => {
    if (body.type === 'Prepare') return from === id && body.ballot === ballot && voters.includes(to);
    return (body.type === 'Promise' || body.type === 'Nack') && to === id && body.ballot === ballot;
  });
  // Drop first, so that the last event shown is a reply.
  driver.dropAll(
    isFlight(({ from, to, body }) => from === id && body.type === 'Prepare' && !voters.includes(to)),
  );
  deliverAllMatching(driver, isOfPhase1);
}

function isPending({ state }: Server, slot: number, by?: NodeId): boolean {
  const tally = tallyOf(state.tallies, slot);
  return tally?.ballot === state.ballot && (by === undefined || !tally.by.includes(by));
}

/** Brings one server up to date, retransmitting if nothing is in flight. */
function replicate(driver: ScriptDriver, id: NodeId, to: NodeId): void {
  requireLeader(driver, id, 'replicates nothing');
  const leader = servers.at(driver.world, id);
  servers.running(driver.world, to);
  const underWay = driver.world.inFlight.filter((message) => message.from === id && message.to === to);
  const isSent = (slot: number): boolean =>
    underWay.some(isFlight(({ body }) => body.type === 'Accept' && body.slot === slot));
  const isLost = leader.state.tallies.some(({ slot }) => isPending(leader, slot, to) && !isSent(slot));
  if (isLost) fireTimerReaching(driver, id, 'resend', [to]);
  if (underWay.length === 0) fireTimerReaching(driver, id, 'heartbeat', [to]);
  deliverAllMatching(driver, isBetween(id, to));
}

/** Runs phase 2 for one slot with these voters, and drops the other Accepts. */
function acceptWith(driver: ScriptDriver, slot: number, id: NodeId, voters: readonly NodeId[]): void {
  requireLeader(driver, id, 'sends no Accepts');
  const leader = servers.at(driver.world, id);
  const { ballot } = leader.state;
  const isAsked = isFlight(
    ({ from, body }) => from === id && body.type === 'Accept' && body.slot === slot && body.ballot === ballot,
  );
  if (!driver.world.inFlight.some(isAsked)) {
    if (!isPending(leader, slot)) throw new Error(notProposed(leader, slot));
    fireTimerReaching(driver, id, 'resend', voters);
  }
  const isOfSlot = isFlight(({ from, to, body }) => {
    if (body.type === 'Accept')
      return from === id && body.slot === slot && body.ballot === ballot && voters.includes(to);
    if (body.type === 'Accepted')
      return body.slot === slot && body.ballot === ballot && voters.includes(from);
    return body.type === 'Nack' && to === id && body.ballot === ballot && voters.includes(from);
  });
  driver.dropAll((message) => isAsked(message) && !voters.includes(message.to));
  deliverAllMatching(driver, isOfSlot);
}

function notProposed({ id, state }: Server, slot: number): string {
  if (knows(state, slot))
    return `${id} already knows that slot ${slot} is chosen: use "rep ${id} -> …" to update a follower`;
  const open = state.tallies.map(({ slot }) => String(slot));
  return `${id} has proposed nothing for slot ${slot}${open.length > 0 ? `, only for ${listInWords(open)}` : ''}`;
}

export const verbs: readonly VerbSpec[] = [
  ...leaderVerbs(campaign),
  verb<{ node: NodeId; node2: NodeId }>(
    'rep {node} -> {node}',
    'The leader brings this one server up to date.',
    (driver, { node, node2 }) => replicate(driver, node, node2),
  ),
  verb<OfNodes & { number: number; node: NodeId }>(
    'accept {number} from {node} with {nodes}',
    'Delivers the leader’s Accept for that slot to these servers only, and their replies.',
    (driver, { number, node, nodes }) => acceptWith(driver, number, node, namesOf(driver.world, nodes)),
  ),
];
