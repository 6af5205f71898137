/** Lists what can be done with a node, and which of it matters most. */
import { isActive, isPaused } from '../../engine/node-faults.ts';
import { capitalized } from '../../engine/words.ts';
import type { Run } from '../../simulator/drivers/run.ts';
import { type Action, linksBetween } from '../../engine/action.ts';
import { teachingOf } from '../../engine/teaching.ts';
import { displayName } from '../../engine/view-model.ts';
import { isCut, type Node, type World } from '../../engine/world.ts';
import { freshCommand, nextInSequence, requestsIn } from '../../playback/lab/commands.ts';
import { type MenuItem, nodeFaultActionsOf } from './action-menus.ts';

export interface NodeActions {
  /** Crash or restart. */
  readonly power: MenuItem;
  /** Resume, if the node is paused. Pause is among the others. */
  readonly resume: MenuItem | undefined;
  /** Isolate or reconnect. */
  readonly network: MenuItem;
  /** The node's own commands and timers, the most useful first. */
  readonly others: readonly (MenuItem & { readonly isMain: boolean })[];
  /** What the command field starts with; undefined if the node takes no commands. */
  readonly suggestion: string | undefined;
}

/** A phrase or a known verb reads as an instruction. Any other word is a value, and keeps its case. */
function labelOf(command: string): string {
  const [, key, token] = /^(\w+)\?( token \d+)?$/.exec(command) ?? [];
  if (key) return `Read ${key}${token ? ` with${token}` : ''}`;
  const isInstruction = /^[a-z]+ |^(begin|halt|retry|send)$/.test(command);
  return isInstruction ? capitalized(command) : `Request ${command}`;
}

/** A write that a protocol offers as an example. A new one takes its place. */
const isSampleWrite = (command: string): boolean => /^[A-Z]=\d+$/.test(command);

/** `isFree`: no task limits the moves. */
export function nodeActionsOf(run: Run, world: World, node: Node, isFree = true): NodeActions {
  const { protocol } = run;
  const { viewModel } = protocol;
  const { id, up } = node;
  const peers = world.setup.cluster.ids.filter((other) => other !== id);
  const links = linksBetween([id], peers);
  const isAlone = peers.length > 0 && links.every(([from, to]) => isCut(world, from, to));
  const { leads } = protocol.facts.node(node, world);
  const { timer: ring } = viewModel.nodeDisplay(node, world);
  const takesCommands =
    isActive(node) &&
    Object.values(protocol.kinds[node.kind]?.rules ?? {}).some(({ stimulus }) => stimulus.on === 'command');
  const history = run.branch.moments.findLast((moment) => moment.world === world)?.history;
  const offered = (takesCommands && protocol.commands?.(world, id, history)) || [];
  // A protocol that offers commands itself knows better than its random workload which of them make sense.
  const fresh = protocol.commands ? nextInSequence(run, world, id) : freshCommand(run, world, id);
  const isRequester =
    node.kind === 'client' ||
    leads ||
    offered.some(isSampleWrite) ||
    requestsIn(protocol, world).some((request) => request.node === id);
  // A client's own requests are the ones that its picture is about, such as the last free seat.
  const hasOwnRequests = node.kind === 'client' && offered.length > 0 && !offered.some(isSampleWrite);
  const request = takesCommands && isRequester && !hasOwnRequests && fresh !== undefined ? [fresh] : [];
  const moves = (isFree && takesCommands && teachingOf(protocol).moves?.(node)) || [];
  const command = (text: string): Action => ({ kind: 'command', node: id, command: text });
  return {
    power: {
      key: 'power',
      label: up ? 'Crash' : 'Restart',
      action: { kind: up ? 'crash' : 'restart', node: id },
    },
    resume: isPaused(node)
      ? { key: 'resume', label: 'Resume', action: { kind: 'resume', node: id } }
      : undefined,
    network: {
      key: 'network',
      label: isAlone ? 'Reconnect' : 'Isolate',
      action: { kind: isAlone ? 'heal' : 'cut', links },
    },
    others: [
      ...moves.map(({ label, command: text }) => ({ key: text, label, action: command(text), isMain: true })),
      ...request.map((text) => ({
        key: 'request',
        label: viewModel.commandLabel?.(text) ?? `Request ${text}`,
        action: command(text),
        isMain: true,
      })),
      ...offered
        .filter((text) => request.length === 0 || !isSampleWrite(text))
        .map((text) => ({
          key: text,
          label: labelOf(text),
          action: command(text),
          // Administration is for specialists.
          isMain: !protocol.adminCommands || node.kind === 'client',
        })),
      ...Object.keys(isActive(node) ? node.timers : {}).map((timer) => ({
        key: `timer ${timer}`,
        label: viewModel.timerWords?.[timer]?.label ?? `Fire ${displayName(viewModel, timer)} timer`,
        action: { kind: 'fire', node: id, timer } as const,
        isMain:
          viewModel.timerWords?.[timer] !== undefined || (timer === ring && !leads && !protocol.inRounds),
      })),
      ...nodeFaultActionsOf(protocol, node).map((item) => ({ ...item, isMain: true })),
    ],
    suggestion: takesCommands ? (fresh ?? offered[0] ?? '') : undefined,
  };
}
