/** Lists the adversary's available moves, grouped by node. */
import { isPaused } from '../../../engine/node-faults.ts';
import { type Action, partitionLinks } from '../../../engine/action.ts';
import { groupsOf } from '../../../engine/groups.ts';
import { listInWords } from '../../../engine/words.ts';
import { enabled, mayHappen, faultActions } from '../../../engine/enabled.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { findInFlight, nodeOf, type Message, type NodeId, type World } from '../../../engine/world.ts';
import { displayName } from '../../../engine/view-model.ts';
import { faultyWord } from '../../../views/narration/action.ts';

/** A message in flight, and the actions available on it. */
export interface Arrival {
  readonly message: Message;
  /** The message's description, as in the figure. */
  readonly says: string;
  readonly actions: readonly Action[];
}

/** The moves that concern one node. */
export interface NodeChoices {
  readonly node: NodeId;
  readonly up: boolean;
  /** Messages in flight to the node. */
  readonly arrivals: readonly Arrival[];
  /** Timers, crash or restart, commands and Byzantine actions. */
  readonly actions: readonly Action[];
}

/** The message an action is about. */
const messageOf = (world: World, action: Action): Message | undefined =>
  'message' in action ? findInFlight(world, action.message) : undefined;

/** All moves in node order, with any `extra` ones. Nodes without moves are omitted. */
export function choicesAt(
  protocol: Protocol,
  world: World,
  extra: readonly Action[] = [],
  history?: unknown,
): readonly NodeChoices[] {
  const all: readonly Action[] = [
    ...enabled(world),
    ...protocol.requests(world),
    ...world.nodes.flatMap(({ id: node, up }) =>
      ((up && protocol.commands?.(world, node, history)) || []).map((command): Action => ({
        kind: 'command',
        node,
        command,
      })),
    ),
    ...(protocol.adminCommands?.(world) ?? []),
    ...extra,
    // Suggested forgeries run into the hundreds: the node's menu offers them by type.
    ...faultActions(protocol, world).filter(
      ({ kind }) => kind !== 'forge' || !protocol.adversary?.forgery?.suggest,
    ),
  ].filter(
    (action) =>
      mayHappen(protocol, world, action) &&
      !(action.kind === 'command' && isPaused(nodeOf(world, action.node))),
  );
  const written = new Set<string>();
  const once = all.filter((action) => {
    const text = JSON.stringify(action);
    return !written.has(text) && written.add(text);
  });
  return world.setup.cluster.ids.flatMap((node): readonly NodeChoices[] => {
    const arrivals = world.inFlight
      .filter(({ to }) => to === node)
      .map((message): Arrival => ({
        message,
        says: protocol.viewModel.messageDisplay(message, world).says,
        actions: once.filter((action) => messageOf(world, action) === message),
      }));
    const actions = once.filter((action) => 'node' in action && action.node === node);
    const up = world.nodes.find(({ id }) => id === node)?.up ?? true;
    return arrivals.length + actions.length > 0 ? [{ node, up, arrivals, actions }] : [];
  });
}

function cutInWords({ setup: { cluster } }: World, links: Extract<Action, { kind: 'cut' }>['links']): string {
  const isCut = (a: NodeId, b: NodeId): boolean => links.some(([from, to]) => from === a && to === b);
  const ends = cluster.ids.filter((id) => links.some((link) => link.includes(id)));
  const groups = groupsOf(ends, (a, b) => !isCut(a, b) || !isCut(b, a)).toSorted(
    (a, b) => a.length - b.length,
  );
  if (groups.length < 2 || partitionLinks(groups).length !== links.length)
    return `Cut ${links.map(([a, b]) => `${a} → ${b}`).join(', ')}`;
  const isIsolation = groups.length === 2 && groups[0]!.length === 1 && ends.length === cluster.ids.length;
  return isIsolation
    ? `Isolate ${groups[0]![0]}`
    : `Separate ${groups.map((group) => listInWords(group)).join(' from ')}`;
}

/** Labels a move in the imperative: `Deliver S2’s RequestVote to S3`. */
export function choiceInWords(protocol: Protocol, world: World, action: Action): string {
  const message = messageOf(world, action);
  const [from, type, to] = [
    message?.from ?? '',
    displayName(protocol.viewModel, message?.body.type ?? ''),
    message?.to ?? '',
  ];
  switch (action.kind) {
    case 'deliver':
      return `Deliver ${from}’s ${type} to ${to}`;
    case 'lose':
      return `Let the network lose ${from}’s ${type} to ${to}`;
    case 'drop':
      return `Drop ${from}’s ${type} to ${to}`;
    case 'duplicate':
      return `Duplicate ${from}’s ${type} to ${to}`;
    case 'fire':
      return `Fire ${action.node}’s ${displayName(protocol.viewModel, action.timer)} timer`;
    case 'command':
      return protocol.isOrder?.(action.command)
        ? `Command for ${action.node}: ${action.command}`
        : `Submit ${action.command} to ${action.node}${action.to === undefined ? '' : ` (via ${action.to})`}`;
    case 'crash':
      return `Crash ${action.node}`;
    case 'restart':
      return `Restart ${action.node}`;
    case 'cut':
      return cutInWords(world, action.links);
    case 'heal':
      return 'Heal the network';
    case 'turn':
      if (action.way !== '' && action.node in world.byzantine)
        return `Change ${action.node}’s strategy to “${action.way}”`;
      return action.way === ''
        ? `Make ${action.node} correct`
        : `Make ${action.node} ${faultyWord(protocol)}: ${action.way}`;
    case 'tamper':
      return `Change ${from}’s ${type} to ${to}: ${action.text}`;
    case 'forge':
      return `Send from ${action.node} to ${action.to}: ${action.text}`;
    default:
      return `Action: ${action.kind}`;
  }
}
