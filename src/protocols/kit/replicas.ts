/** Lesson claims, verbs and the workload for a replicated state machine and its clients. */
import type { Action } from '../../engine/action.ts';
import type { ClaimSpec } from '../../engine/protocol.ts';
import { type Node, type NodeId, nodeOf, nodesOf, type World } from '../../engine/world.ts';
import type { ClientState } from './client.ts';
import { claim, unless, verb } from './phrases.ts';
import { ofKind } from './node-groups.ts';
import { valueClaim } from './value-claim.ts';
import type { Machine } from './machine.ts';

export const clients = ofKind<Node<ClientState>>('client');

export const machineClaim = claim<{ node: NodeId; text: string }>(
  'machine of {node} has {text}',
  'machine of S1 has X=3',
  ({ world }, { node, text }) => {
    const [name, value] = text.split('=');
    const { machine } = nodeOf(world, node).state as Partial<Machine>;
    const holds = machine?.[name!.trim()];
    return unless(
      holds === value?.trim(),
      holds === undefined ? `${name} is not set` : `${name} is ${holds}`,
    );
  },
);

/** Claims about a client's last reply and pending request. */
export const clientClaims: readonly ClaimSpec[] = [
  valueClaim(
    clients,
    'reply to {node} is {text}',
    'reply to C1 is X=3',
    ({ state }) => state.answers.at(-1)?.response,
  ),
  claim<{ node: NodeId }>('{node} waits for a reply', 'C1 waits for a reply', ({ world }, { node }) =>
    unless((nodeOf(world, node).state as ClientState).pending !== null, `${node} has no outstanding request`),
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
  const askers = nodesOf(world, 'client');
  const letter = 'XYZABKLMNPR'.charAt(Math.floor(world.now / 7) % 11);
  const command = `${letter}=${Math.floor(world.now / 3) % 10}`;
  if (askers.length === 0) return takers().map((node) => ({ kind: 'command', node, command }));
  return askers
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
