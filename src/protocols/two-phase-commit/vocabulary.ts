/** Lesson claims and verbs for two-phase commit. */
import type { Action } from '../../engine/action.ts';
import type { ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { NodeId, World } from '../../engine/world.ts';
import {
  claim,
  crashAfterReaching,
  each,
  messagesSent,
  messagesWere,
  deliverAllMatching,
  type ClaimResult,
  unless,
  verb,
} from '../kit/phrases.ts';
import { nodeFact } from '../kit/fact-claims.ts';
import { allNodes, type NodeGroup, ofKind } from '../kit/node-groups.ts';
import { valueClaim } from '../kit/value-claim.ts';
import {
  type Coordinator,
  coordinatorOf,
  isBlocked,
  type Member,
  memberAt,
  membersOf,
  type Participant,
  participantsOf,
} from './nodes.ts';
import { decisionOf, pastTense, isInDoubt } from './state.ts';

const members = allNodes as NodeGroup<Member>;
const participants = ofKind<Participant>('participant');
const coordinators = ofKind<Coordinator>('coordinator');

const decidedInWords = ({ id, state }: Member): string => {
  const decision = decisionOf(state);
  return decision === null ? `${id} has not decided` : `${id} has ${pastTense(decision)}`;
};

function statusInWords(world: World, node: Participant): string {
  const { id, state } = node;
  if (state.decision !== null) return `${id} has ${pastTense(state.decision)}`;
  if (!isInDoubt(state)) return `${id} has not voted`;
  return isBlocked(world, node) ? `${id} is blocked` : `${id} is in doubt, but not blocked`;
}

interface OnNodes extends Readonly<Record<string, unknown>> {
  readonly nodes: unknown;
}
interface OnNodesAndChoice extends OnNodes {
  readonly choice: string;
}

export const claims: readonly ClaimSpec[] = [
  claim<OnNodesAndChoice>(
    '{nodes} committed|aborted',
    'every node committed',
    ({ world }, { nodes, choice }) =>
      each(
        members.named(world, nodes),
        ({ state }) => {
          const decision = decisionOf(state);
          return decision !== null && pastTense(decision) === choice;
        },
        decidedInWords,
      ),
  ),
  valueClaim(members, '{nodes} decided nothing', 'P1 P2 decided nothing', nodeFact('decision')),
  claim<{ choice: string }>('nobody committed|aborted', 'nobody committed', ({ world }, { choice }) => {
    const who = membersOf(world).filter(({ state }) => {
      const decision = decisionOf(state);
      return decision !== null && pastTense(decision) === choice;
    });
    return unless(who.length === 0, `${listInWords(who.map(({ id }) => id))} did`);
  }),
  claim<OnNodesAndChoice>('{nodes} voted yes|no', 'P1 P2 voted yes', ({ world }, { nodes, choice }) =>
    each(
      participants.named(world, nodes),
      ({ state }) => state.vote === choice,
      ({ id, state }) => (state.vote === null ? `${id} did not vote` : `${id} voted ${state.vote}`),
    ),
  ),
  valueClaim(participants, '{nodes} voted nothing', 'P3 voted nothing', nodeFact('vote')),
  claim<OnNodes>('{nodes} is|are in doubt', 'P1 P2 are in doubt', ({ world }, { nodes }) =>
    each(
      participants.named(world, nodes),
      ({ state }) => isInDoubt(state),
      (node) => statusInWords(world, node),
    ),
  ),
  claim<OnNodes>('{nodes} is|are blocked', 'P1 P2 are blocked', ({ world }, { nodes }) =>
    each(
      participants.named(world, nodes),
      (node) => isBlocked(world, node),
      (node) => statusInWords(world, node),
    ),
  ),
  claim('nobody is blocked', 'nobody is blocked', ({ world }) => {
    const who = participantsOf(world).filter((node) => isBlocked(world, node));
    return unless(who.length === 0, `blocked: ${listInWords(who.map(({ id }) => id))}`);
  }),
  claim<{ node: NodeId; node2: NodeId }>(
    '{node} could not help {node}',
    'P2 could not help P1',
    ({ world }, { node, node2 }): ClaimResult => {
      const asker = participants.at(world, node2);
      return unless(
        asker.state.peersInDoubt.includes(node),
        asker.state.peersInDoubt.length === 0
          ? `nobody has told ${node2} that it is in doubt as well`
          : `only ${listInWords(asker.state.peersInDoubt)} told ${node2} so`,
      );
    },
  ),
  valueClaim(
    coordinators,
    'votes of {node} are {number}',
    'votes of C are 2',
    ({ state }) => state.yes.length,
  ),
  claim<{ node: NodeId }>(
    '{node} may forget the transaction',
    'C may forget the transaction',
    ({ world }, { node }) =>
      unless(coordinators.at(world, node).state.isFinished, 'not all have acknowledged'),
  ),
  messagesSent,
  messagesWere('Commit'),
];

/** Issues a command; throws if the node is down. */
function order(driver: ScriptDriver, id: NodeId, command: string): void {
  members.running(driver.world, id);
  driver.perform({ kind: 'command', node: id, command });
}

export const verbs: readonly VerbSpec[] = [
  verb('begin', 'The coordinator sends Prepare. The messages stay in flight.', (driver) => {
    const { id, state } = coordinatorOf(driver.world);
    if (state.began) throw new Error(`${id} has already sent Prepare`);
    order(driver, id, 'begin');
  }),
  verb<OnNodes>('{nodes} votes|vote no', 'These participants will vote no.', (driver, { nodes }) =>
    participants.named(driver.world, nodes).forEach(({ id, state }) => {
      if (state.vote !== null || state.decision !== null)
        throw new Error(
          `too late: ${statusInWords(driver.world, memberAt(driver.world, id) as Participant)}`,
        );
      order(driver, id, 'vote no');
    }),
  ),
  verb('collect votes', 'Delivers the Prepares and the votes. The decision stays in flight.', (driver) =>
    deliverAllMatching(driver, ({ body }) => ['Prepare', 'Yes', 'No'].includes(body.type)),
  ),
  verb<OnNodes>(
    '{nodes} times|time out',
    'Each requests the decision, or aborts if it has not voted.',
    (driver, { nodes }) =>
      participants.named(driver.world, nodes).forEach(({ id, timers }) => {
        if (!timers.patience) throw new Error(`${id} is not waiting for anything`);
        driver.perform({ kind: 'fire', node: id, timer: 'patience' });
      }),
  ),
  crashAfterReaching,
  verb('lose messages of crashed nodes', 'Drops whatever a crashed node still has in flight.', (driver) =>
    driver.dropAll(({ from }) => !memberAt(driver.world, from).up),
  ),
];

/** The commands in a node's menu. */
export function commands(world: World, id: NodeId): readonly string[] {
  const node = memberAt(world, id);
  if (node.kind === 'coordinator') return node.state.began ? [] : ['begin'];
  return node.state.vote === null && node.state.decision === null && node.state.willVote === 'yes'
    ? ['vote no']
    : [];
}

/** The nodes that have not decided. */
export const waiting = (world: World): readonly NodeId[] =>
  membersOf(world)
    .filter(({ state }) => decisionOf(state) === null)
    .map(({ id }) => id);

/** The workload: `begin` and `vote no`, even when they come too late. */
export const requests = (world: World): readonly Action[] =>
  membersOf(world)
    .filter(({ up }) => up)
    .map(({ id, kind }): Action => ({
      kind: 'command',
      node: id,
      command: kind === 'coordinator' ? 'begin' : 'vote no',
    }));
