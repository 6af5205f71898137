/** Lesson claims, verbs and the workload for protocols with a leader, a log and a state machine. */
import type { Action } from '../../engine/action.ts';
import type { ClaimSpec, ScriptDriver, VerbSpec } from '../../engine/protocol.ts';
import { listInWords } from '../../engine/words.ts';
import { type Node, type NodeId, nodeOf, nodesOf, type World } from '../../engine/world.ts';
import type { ClientState } from './client.ts';
import { claim, deliverAllMatching, unless, verb } from './phrases.ts';

/** The server state that these helpers need. */
interface Replica {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly machine: Readonly<Record<string, string>>;
}

/** Claims, verbs and lookups bound to one protocol's servers. */
export interface ReplicaWords<S> {
  /** Resolves `{nodes}`: a list, all servers, or the running ones. */
  readonly named: (world: World, nodes: unknown) => readonly S[];
  readonly leadersOf: (world: World) => readonly S[];
  /** Returns the server; throws if it is down. */
  readonly requireRunning: (driver: ScriptDriver, id: NodeId) => S;
  /** Returns the server; throws if it is not a leader. `so` ends the error message with the consequence. */
  readonly requireLeader: (driver: ScriptDriver, id: NodeId, so: string) => S;
  /** Fires the election timer; throws if it is not running. */
  readonly timeout: (driver: ScriptDriver, id: NodeId) => void;
  readonly claims: readonly ClaimSpec[];
  readonly verbs: readonly VerbSpec[];
  /** The workload: commands for idle clients or, without clients, for leaders. */
  readonly requests: (world: World) => readonly Action[];
}

export const machineClaim = claim<{ node: NodeId; text: string }>(
  'machine of {node} has {text}',
  'machine of S1 has X=3',
  ({ world }, { node, text }) => {
    const [name, value] = text.split('=');
    const { machine } = nodeOf(world, node).state as Partial<Replica>;
    const holds = machine?.[name!.trim()];
    return unless(
      holds === value?.trim(),
      holds === undefined ? `${name} is not set` : `${name} is ${holds}`,
    );
  },
);

/** Claims about a client's last reply and pending request. */
export const clientClaims: readonly ClaimSpec[] = [
  claim<{ node: NodeId; text: string }>(
    'reply to {node} is {text}',
    'reply to C1 is X=3',
    ({ world }, { node, text }) => {
      const { answers } = nodeOf(world, node).state as ClientState;
      const last = answers.at(-1);
      return unless(
        last?.response === text.trim(),
        last ? `it is ${last.response}` : `${node} has received no reply`,
      );
    },
    ['answer to {node} is {text}'],
  ),
  claim<{ node: NodeId }>(
    '{node} waits for a reply',
    'C1 waits for a reply',
    ({ world }, { node }) =>
      unless(
        (nodeOf(world, node).state as ClientState).pending !== null,
        `${node} has no outstanding request`,
      ),
    ['{node} waits for an answer'],
  ),
];

/** Sends a client's request to a specific server. */
export const askVerb = verb<{ node: NodeId; text: string; node2: NodeId }>(
  'ask {node} to write {text} at {node}',
  'The client sends the command to that server.',
  (driver, { node, text, node2 }) => {
    if (nodeOf(driver.world, node).kind !== 'client')
      throw new Error(`${node} is not a client: use "write … to ${node}"`);
    driver.perform({ kind: 'command', node, command: text.trim(), to: node2 });
  },
);

/** The write workload. Without clients, commands go directly to `takers`. */
export function requestsOf(world: World, takers: () => readonly NodeId[] = () => []): readonly Action[] {
  const clients = nodesOf(world, 'client');
  const letter = 'XYZABKLMNPR'.charAt(Math.floor(world.now / 7) % 11);
  const command = `${letter}=${Math.floor(world.now / 3) % 10}`;
  if (clients.length === 0) return takers().map((node) => ({ kind: 'command', node, command }));
  return clients
    .filter(({ up, state }) => up && (state as ClientState).queue.length === 0)
    .map(({ id }) => ({ kind: 'command', node: id, command }));
}

/** Turns the requests into reads a quarter of the time. */
export function withReads(world: World, requests: readonly Action[]): readonly Action[] {
  if (Math.floor(world.now / 5) % 4 !== 0) return requests;
  return requests.map((action) =>
    action.kind === 'command' ? { ...action, command: `${action.command.split('=')[0]}?` } : action,
  );
}

/**
 * The workload for reads that bypass the log. A stale read needs a write and a read of one key, so every request
 * concerns X, and writes and reads take turns.
 */
export function withConflictingReads(world: World, requests: readonly Action[]): readonly Action[] {
  const turn = Math.floor(world.now / 7);
  const command = turn % 2 === 0 ? 'X?' : `X=${Math.ceil(turn / 2) % 10}`;
  return requests.map((action) => (action.kind === 'command' ? { ...action, command } : action));
}

/** `serverAt` must throw if the node is not a server. */
export function replicaWords<S extends Node<Replica>>(
  serversOf: (world: World) => readonly S[],
  serverAt: (world: World, id: NodeId) => S,
): ReplicaWords<S> {
  const leadersOf = (world: World): readonly S[] =>
    serversOf(world).filter(({ up, state }) => up && state.role === 'leader');

  const requireRunning = (driver: ScriptDriver, id: NodeId): S => {
    const server = serverAt(driver.world, id);
    if (!server.up) throw new Error(`${id} is down: restart it first`);
    return server;
  };

  const requireLeader = (driver: ScriptDriver, id: NodeId, so: string): S => {
    const server = requireRunning(driver, id);
    if (server.state.role !== 'leader') throw new Error(`${id} is not the leader, so it ${so}`);
    return server;
  };

  const timeout = (driver: ScriptDriver, id: NodeId): void => {
    if (requireRunning(driver, id).state.role === 'leader')
      throw new Error(`${id} is the leader, so it has no election timer`);
    driver.perform({ kind: 'fire', node: id, timer: 'election' });
  };

  const heartbeat = (driver: ScriptDriver, node: NodeId): void => {
    requireLeader(driver, node, 'sends no heartbeat');
    driver.perform({ kind: 'fire', node, timer: 'heartbeat' });
  };

  return {
    named(world, nodes) {
      if (nodes === 'all') return serversOf(world);
      if (nodes === 'live') return serversOf(world).filter(({ up }) => up);
      return (nodes as readonly NodeId[]).map((id) => serverAt(world, id));
    },
    leadersOf,
    requireRunning,
    requireLeader,
    timeout,

    claims: [
      claim<{ node: NodeId; choice: string }>(
        '{node} is leader|follower|candidate',
        'S1 is leader',
        ({ world }, { node, choice }) => {
          const { up, state } = serverAt(world, node);
          return unless(up && state.role === choice, `${node} is ${up ? `a ${state.role}` : 'down'}`);
        },
      ),
      claim<{ number: number }>('leaders are {number}', 'leaders are 1', ({ world }, { number }) => {
        const leaders = leadersOf(world).map(({ id }) => id);
        return unless(
          leaders.length === number,
          leaders.length === 0 ? 'there is none' : `there are ${leaders.length}: ${listInWords(leaders)}`,
        );
      }),
      machineClaim,
    ],

    verbs: [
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
    ],

    requests: (world) => requestsOf(world, () => leadersOf(world).map(({ id }) => id)),
  };
}
