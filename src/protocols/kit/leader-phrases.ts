/** Lesson claims, verbs and the workload for servers that elect a leader, which replicates its log. */
import type { Action } from '../../engine/action.ts';
import { leadersOf } from '../../engine/facts.ts';
import type { ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import type { Node, NodeId, World } from '../../engine/world.ts';
import { claim, deliverAllMatching, unless, verb } from './phrases.ts';
import { askVerb, machineClaim, requestsOf } from './replicas.ts';
import { logEntries } from './fact-claims.ts';
import { allNodes, ofKind } from './node-groups.ts';
import { valueClaim } from './value-claim.ts';
import { serversOf } from './judging.ts';

type Server = Node<{ readonly role: 'follower' | 'candidate' | 'leader' }>;

const servers = ofKind<Server>('server');

/** Throws unless the server is a running leader. `so` ends the error message with the consequence. */
export function requireLeader({ world }: ScriptDriver, id: NodeId, so: string): void {
  if (servers.running(world, id).state.role !== 'leader')
    throw new Error(`${id} is not the leader, so it ${so}`);
}

function timeout(driver: ScriptDriver, node: NodeId): void {
  if (servers.running(driver.world, node).state.role === 'leader')
    throw new Error(`${node} is the leader, so it has no election timer`);
  driver.perform({ kind: 'fire', node, timer: 'election' });
}

function heartbeat(driver: ScriptDriver, node: NodeId): void {
  requireLeader(driver, node, 'sends no heartbeat');
  driver.perform({ kind: 'fire', node, timer: 'heartbeat' });
}

export const leaderClaims: readonly ClaimSpec[] = [
  claim<{ node: NodeId; choice: string }>(
    '{node} is leader|follower|candidate',
    'S1 is leader',
    ({ world }, { node, choice }) => {
      const { up, state } = servers.at(world, node);
      return unless(up && state.role === choice, `${node} is ${up ? `a ${state.role}` : 'down'}`);
    },
  ),
  claim<{ number: number }>('leaders are {number}', 'leaders are 1', ({ facts, world }, { number }) => {
    const leaders = leadersOf(facts, world).map(({ id }) => id);
    return unless(
      leaders.length === number,
      leaders.length === 0 ? 'there is none' : `there are ${leaders.length}: ${listInWords(leaders)}`,
    );
  }),
  machineClaim,
  valueClaim(servers, 'commands of {nodes} are {text}', 'commands of S1 are X=3 Y=8', logEntries('value')),
];

/** `campaign` delivers a new candidate's requests to the voters, and their replies. It drops the other requests. */
export function leaderVerbs(
  campaign: (driver: ScriptDriver, id: NodeId, voters: readonly NodeId[]) => void,
): readonly VerbSpec[] {
  function elect(driver: ScriptDriver, { node, nodes = 'all' }: { node: NodeId; nodes?: unknown }): void {
    const voters = allNodes.named(driver.world, nodes).map(({ id }) => id);
    timeout(driver, node);
    campaign(driver, node, voters);
  }
  return [
    verb<{ node: NodeId }>('timeout {node}', 'The server’s election timer expires.', (driver, { node }) =>
      timeout(driver, node),
    ),
    verb<{ text: string; node: NodeId }>(
      'write {text} to {node}',
      'Submits a command directly to that server.',
      (driver, { text, node }) => {
        requireLeader(driver, node, 'would reject the command');
        driver.perform({ kind: 'command', node, command: text.trim() });
      },
    ),
    askVerb,
    verb<{ node: NodeId }>(
      'beat {node}',
      'The leader sends heartbeats; they and their replies are delivered.',
      (driver, { node }) => {
        heartbeat(driver, node);
        deliverAllMatching(driver, ({ from, to }) => from === node || to === node);
      },
    ),
    verb<{ node: NodeId }>(
      'heartbeat {node}',
      'The leader sends heartbeats, which stay in flight.',
      (driver, { node }) => heartbeat(driver, node),
    ),
    verb(
      'elect {node}',
      'The server starts an election, and all reachable servers reply. What it sends as leader stays in flight.',
      elect,
    ),
    verb('elect {node} with {nodes}', 'The server starts an election, and only these servers reply.', elect),
  ];
}

/** The workload: commands for idle clients or, without clients, for leaders. */
export const leaderRequests = (world: World): readonly Action[] =>
  requestsOf(world, () =>
    (serversOf(world) as readonly Server[]).flatMap(({ id, up, state }) =>
      up && state.role === 'leader' ? [id] : [],
    ),
  );
