/** Turns a branch's key events into the sentences of "What happened". */
import type { Action, Link } from '../../../engine/action.ts';
import type { Protocol } from '../../../engine/protocol.ts';
import { displayName, type RunEvent } from '../../../engine/view-model.ts';
import { listInWords } from '../../../engine/words.ts';
import type { NodeId, World } from '../../../engine/world.ts';
import { issuedCommands } from '../../../playback/lab/commands.ts';
import { isAdvance, type RunKeyEvent } from '../../../simulator/timeline/key-events.ts';
import { type Branch, eventAt } from '../../../simulator/timeline/timeline.ts';
import { actionInWords, faultyWord } from '../../../views/narration/action.ts';
import { keyEventText } from '../../../views/narration/key-event-text.ts';
import { partsOf } from '../workbench/partition.ts';

export interface ListedEvent {
  /** The index of its moment. */
  readonly index: number;
  /** Its number among the key events, from 1. */
  readonly number: number;
  /** `user action` also where the action was itself a key event of the protocol. */
  readonly kind: RunKeyEvent['kind'];
  readonly text: string;
  /** It is a violation, or a rule brought it about. */
  readonly hasReason: boolean;
}

/** The node whose links to all others these are, if there is one. */
function loneNode(
  { links = [] }: Extract<Action, { kind: 'cut' | 'heal' }>,
  world: World,
): NodeId | undefined {
  const { ids } = world.setup.cluster;
  return links.length === 2 * (ids.length - 1)
    ? links[0]?.find((id) => links.every((link) => link.includes(id)))
    : undefined;
}

/** The two groups, smaller first, if these are exactly the links between them. */
function sidesOf(links: readonly Link[]): readonly (readonly NodeId[])[] | undefined {
  const sides = (links[0] ?? [])
    .toReversed()
    .map((end) => links.flatMap(([from, to]) => (from === end ? to : [])));
  const isExact =
    sides.length === 2 &&
    links.length === 2 * sides[0]!.length * sides[1]!.length &&
    new Set(sides.flat()).size === sides.flat().length;
  return isExact ? sides.sort((a, b) => a.length - b.length) : undefined;
}

/** What the user did, to follow “You”. If it ends in a node, that is given apart, so that several can share the rest. */
type Predicate = string | readonly [stem: string, node: NodeId];

/** Undefined for an action that has no such wording. */
function predicateOf(protocol: Protocol, event: RunEvent): Predicate | undefined {
  const { action, message, before, after } = event;
  const onMessage = (verb: string): Predicate =>
    message
      ? [`${verb} ${message.from}’s ${displayName(protocol.viewModel, message.body.type)} to`, message.to]
      : `${verb} a message`;
  switch (action.kind) {
    case 'crash':
      return ['crashed', action.node];
    case 'restart':
      return ['restarted', action.node];
    case 'pause':
      return ['paused', action.node];
    case 'resume':
      return ['resumed', action.node];
    case 'cut': {
      const alone = loneNode(action, after);
      if (alone && after.nodes.length > 2) return `isolated ${alone}`;
      const sides = sidesOf(action.links);
      if (sides && action.links.length > 2 && sides.flat().length < after.nodes.length)
        return `cut ${listInWords(sides[0]!)} off from ${listInWords(sides[1]!)}`;
      if (sides && action.links.length > 2) return `cut ${listInWords(sides[0]!)} off from the others`;
      const parts = partsOf(after).toSorted((a, b) => a.length - b.length);
      if (parts.length > partsOf(before).length && after.nodes.length > 2)
        return parts.length === 2
          ? `cut ${listInWords(parts[0]!)} off from the others`
          : `split the network into ${parts.length} parts`;
      const ends = [...new Set(action.links.flat())];
      if (action.links.length === 1) return `cut the link from ${ends.join(' to ')}`;
      return ends.length === 2 ? `cut the link between ${listInWords(ends)}` : 'cut several links';
    }
    case 'heal': {
      const alone = loneNode(action, after);
      if (alone) return `reconnected ${alone}`;
      return after.cuts.every((links) => links === 0) ? 'healed the network' : 'restored a link';
    }
    case 'command':
      return `sent “${action.command}” to ${action.node}`;
    case 'fire': {
      const label = protocol.viewModel.timerWords?.[action.timer]?.label;
      return label
        ? `let ${action.node} ${label.charAt(0).toLowerCase()}${label.slice(1)}`
        : `fired ${action.node}’s ${displayName(protocol.viewModel, action.timer)} timer`;
    }
    case 'deliver':
      return onMessage('delivered');
    case 'drop':
      return onMessage('dropped');
    case 'tamper':
      return onMessage('altered');
    case 'forge':
      return `constructed a message from ${action.node} to ${action.to}`;
    case 'turn':
      if (action.way === '') return `made ${action.node} follow the protocol again`;
      return action.node in before.byzantine
        ? `changed ${action.node}’s strategy`
        : `made ${action.node} ${faultyWord(protocol)}`;
    case 'switch':
      return action.on
        ? 'switched a rule back on'
        : `switched a rule off${action.node ? ` at ${action.node}` : ''}`;
    default:
      return undefined;
  }
}

/** Deliveries or drops of more than one broadcast are counted instead of listed. */
function waveInWords({ viewModel }: Protocol, events: readonly RunEvent[]): string | undefined {
  const { kind } = events[0]!.action;
  const verb = kind === 'deliver' ? 'delivered' : kind === 'drop' ? 'dropped' : undefined;
  if (!verb || events.some(({ action, message }) => action.kind !== kind || !message)) return undefined;
  const types = [...new Set(events.map(({ message }) => displayName(viewModel, message!.body.type)))];
  return types.length > 1 || new Set(events.map(({ message }) => message!.from)).size > 1
    ? `You ${verb} ${events.length} ${types.length === 1 ? `${types[0]} ` : ''}messages.`
    : undefined;
}

/** A move by hand. Its explanation tells which of its messages the network had lost already. */
export function moveInWords(protocol: Protocol, events: readonly RunEvent[]): string {
  const own = events.filter(({ action }) => action.kind !== 'lose');
  return own.length > 0 ? (waveInWords(protocol, own) ?? userActionsInWords(protocol, own)) : '';
}

/** The user's actions in one sentence, addressed to the user, and then what else must be said of them. */
export function userActionsInWords(protocol: Protocol, events: readonly RunEvent[]): string {
  const wave =
    new Set(events.map(({ message }) => message?.from)).size > 2 ? waveInWords(protocol, events) : undefined;
  if (wave) return wave;
  const groups: { readonly stem: string; readonly nodes: NodeId[] }[] = [];
  for (const predicate of events.map((event) => predicateOf(protocol, event))) {
    if (predicate === undefined) continue;
    const [stem, ...nodes] = typeof predicate === 'string' ? [predicate] : predicate;
    if (groups.at(-1)?.stem === stem) groups.at(-1)!.nodes.push(...nodes);
    else groups.push({ stem, nodes });
  }
  const predicates = groups.map(({ stem, nodes }) =>
    nodes.length === 0 ? stem : `${stem} ${listInWords([...new Set(nodes)])}`,
  );
  const remarks = events.flatMap((event) => {
    const { action } = event;
    if (action.kind === 'switch' && !action.on) return protocol.switches[action.rule]?.says ?? [];
    return predicateOf(protocol, event) === undefined ? actionInWords(protocol, event) : [];
  });
  return [...(predicates.length > 0 ? [`You ${predicates.join(', then ')}.`] : []), ...remarks].join(' ');
}

/** Whether each request of a workload causes such an event: a client's result, or a step of a write such as `X=1`. */
const isRoutine = (event: RunKeyEvent): boolean =>
  event.subject === undefined
    ? isAdvance(event) &&
      event.because === undefined &&
      typeof event.value === 'string' &&
      /^\w+=\d+$/.test(event.value)
    : event.kind === 'answered' || event.kind === 'completed';

const texts = new WeakMap<RunKeyEvent, string>();

function textOf(protocol: Protocol, branch: Branch, event: RunKeyEvent): string {
  const isUsers = branch.moments[event.index]!.by === 'user';
  const action = isUsers ? userActionsInWords(protocol, [eventAt(branch, event.index)!]) : '';
  return `${action} ${keyEventText(protocol, branch, event)}`.trim();
}

/**
 * One sentence per key event. A steady workload repeats the same few events, which would push the others out of view,
 * so each of them replaces its predecessor.
 */
export function listEvents(
  protocol: Protocol,
  branch: Branch,
  events: readonly RunKeyEvent[],
): readonly ListedEvent[] {
  const kept: { readonly event: RunKeyEvent; readonly number: number }[] = [];
  const hasWorkload = issuedCommands(branch).byWorkload > 0;
  for (const [i, event] of events.entries()) {
    // With a workload, a reply follows every commit and says nothing new.
    if (hasWorkload && event.kind === 'answered') continue;
    if (isRoutine(event)) {
      const previous = kept.findLastIndex((one) => !isRoutine(one.event) || one.event.kind === event.kind);
      if (previous >= 0 && isRoutine(kept[previous]!.event)) kept.splice(previous, 1);
    }
    kept.push({ event, number: i + 1 });
  }
  return kept.map(({ event, number }) => {
    if (!texts.has(event)) texts.set(event, textOf(protocol, branch, event));
    const isUsers = event.kind !== 'violated' && branch.moments[event.index]!.by === 'user';
    return {
      index: event.index,
      number,
      kind: isUsers ? 'user action' : event.kind,
      text: texts.get(event)!,
      hasReason:
        event.kind === 'violated' ||
        (event.kind !== 'user action' && branch.moments[event.index]!.fired.length > 0),
    };
  });
}

/** The one sentence that a screen reader hears during playback, until the user acts and the explanation takes over. */
export function announcementOf(events: readonly ListedEvent[]): string {
  if (events.some(({ kind }) => kind === 'user action')) return '';
  return events.find(({ kind }) => kind === 'elected' || kind === 'proposed')?.text ?? '';
}
