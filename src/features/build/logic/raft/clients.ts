/** The clients of a student's Raft. They are not nodes: the servers record what each has sent and been told. */
import type { Action } from '../../../../engine/action.ts';
import type { World } from '../../../../engine/world.ts';
import { nameOf, type RaftState, readCommand } from './state.ts';

const statesOf = ({ nodes }: World): readonly RaftState[] => nodes.map(({ state }) => state as RaftState);

const commandsIn = (world: World): readonly string[] => statesOf(world).flatMap(({ $commands }) => $commands);

/** A, B, … Z, AA, AB, … */
const clientName = (n: number): string =>
  (n < 26 ? '' : clientName(Math.floor(n / 26) - 1)) + String.fromCodePoint(65 + (n % 26));

/** The first command of a client that has sent none. */
export function newCommand(world: World): string {
  const used = new Set(commandsIn(world).map((text) => readCommand(text).client));
  let n = 0;
  // A client S would send S1, which is also the name of a server.
  while (used.has(clientName(n)) || clientName(n) === 'S') n++;
  return `${clientName(n)}1`;
}

/** The highest sequence number that a client has sent. */
export const lastSent = (world: World, client: string): number =>
  Math.max(
    0,
    ...commandsIn(world)
      .map(readCommand)
      .map((one) => (one.client === client ? one.seq : 0)),
  );

export const repliesTo = (world: World, name: string): number =>
  statesOf(world)
    .flatMap(({ $replies }) => $replies)
    .filter(({ command }) => nameOf(command) === name).length;

/** A client sends its next command only after a reply. It may repeat any earlier one, because requests can be late. */
export function maySend(world: World, text: string): boolean {
  const { client, seq } = readCommand(text);
  const last = lastSent(world, client);
  return seq <= last || (seq === last + 1 && (last === 0 || repliesTo(world, `${client}${last}`) > 0));
}

/** The commands that two clients with retries could send now, the new ones first. */
export function sessionCommands(world: World): readonly string[] {
  const clients = ['A', 'B'].map((client) => [client, lastSent(world, client)] as const);
  return [1, 0, -1]
    .flatMap((step) =>
      clients.flatMap(([client, last]) => (last + step > 0 ? [`${client}${last + step}`] : [])),
    )
    .filter((text) => maySend(world, text));
}

/** Each of the commands, for each running leader. */
export const requestsOf = (world: World, commands: readonly string[]): readonly Action[] =>
  world.nodes
    .filter(({ up, state }) => up && (state as RaftState).role === 'leader')
    .flatMap(({ id }) => commands.map((command): Action => ({ kind: 'command', node: id, command })));
