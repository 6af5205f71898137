/** Titles a moment in at most eight words, by its most important change. */
import { displayName, type RunEvent, type LogDisplay } from '../../engine/view-model.ts';
import type { Protocol } from '../../engine/protocol.ts';
import type { Node, Signed } from '../../engine/world.ts';
import { actionWords, statement } from './action.ts';
import { describeRole } from './role.ts';

const entryRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first}–${last}`;

/** The first index at which two logs differ, however long they are: they agree before their last common entry. */
function firstDifference(was: LogDisplay, is: LogDisplay): number {
  let i = Math.min(was.last, is.last);
  for (; i >= Math.max(was.first, is.first); i--) {
    const [a, b] = [was.cell(i), is.cell(i)];
    if (a?.epoch === b?.epoch && a?.text === b?.text) break;
  }
  return i + 1;
}

function logChange(id: string, was: LogDisplay, is: LogDisplay): string | undefined {
  const from = firstDifference(was, is);
  if (from <= was.last)
    return from <= is.last
      ? `${id} replaces its ${entryRange(from, is.last)}`
      : `${id} deletes ${entryRange(from, was.last)}`;
  return from <= is.last ? `${id} stores ${entryRange(from, is.last)}` : undefined;
}

/** Describes a node's reply to the sender, based on the reply's display shape. */
function reply(protocol: Protocol, { after, before, message }: RunEvent, id: string): string | undefined {
  if (!message) return undefined;
  const old = new Set(before.inFlight.map((flight) => flight.id));
  const answer = after.inFlight.find(
    (flight) => flight.from === id && flight.to === message.from && !flight.signed && !old.has(flight.id),
  );
  if (!answer) return undefined;
  const [asked, answered] = [message, answer].map(({ body }) => displayName(protocol.viewModel, body.type));
  switch (protocol.viewModel.messageDisplay(answer, after).shape) {
    case 'refusal':
      return `${id} rejects ${message.from}’s ${asked}`;
    case 'success':
      // A reply with a name of its own, such as Promise, need not mean that anything is accepted.
      return answer.body.type.startsWith(message.body.type)
        ? `${id} accepts ${message.from}’s ${asked}`
        : `${id} answers ${message.from}’s ${asked} with ${answered}`;
    case 'request':
    case 'heartbeat':
      return undefined;
  }
}

/** Describes a step toward agreement: executing, signing or reaching a threshold. */
function agreed(
  protocol: Protocol,
  { before, after, fired }: RunEvent,
  was: Node,
  is: Node,
): string | undefined {
  const { viewModel } = protocol;
  const { phases = [] } = viewModel;
  const [old, now] = phases.length > 0 ? [viewModel.log(was), viewModel.log(is)] : [];
  if (old && now && now.applied > old.applied)
    return `${is.id} executes ${now.cell(now.applied)?.text ?? entryRange(old.applied + 1, now.applied)}`;
  const earlier = new Set(before.inFlight.map(({ id }) => id));
  const said = after.inFlight.filter(({ id, from, signed }) => signed && from === is.id && !earlier.has(id));
  // If several phases advance at once, report the last.
  const order = phases.flatMap(({ types }) => types);
  const [last] = said.toSorted((a, b) => order.indexOf(b.body.type) - order.indexOf(a.body.type));
  if (last) return `${is.id} signs ${statement(protocol, last)}`;
  const { proof = [] } = fired.findLast(({ node, proof }) => node === is.id && proof !== undefined) ?? {};
  if (proof.length < 2) return undefined;
  const [{ by, body }] = proof as readonly [Signed];
  return `${is.id} has a certificate: ${statement(protocol, { from: by, to: is.id, body })}`;
}

/** The most important change on a node that stayed up. */
function change(protocol: Protocol, event: RunEvent, was: Node, is: Node): string | undefined {
  const { viewModel } = protocol;
  const displays = [
    viewModel.nodeDisplay(was, event.before),
    viewModel.nodeDisplay(is, event.after),
  ] as const;
  const { leads } = protocol.facts.node(is, event.after);
  const clock = displays[1].epoch ? `${displays[1].epoch.word} ${displays[1].epoch.number}` : '';
  if (displays[1].role !== displays[0].role) {
    // A role of several words describes the node's state.
    if (displays[1].role.includes(' ')) return `${is.id}: ${displays[1].role}`;
    return `${is.id} becomes ${describeRole(displays[1].role, clock, leads)}`;
  }
  const step = agreed(protocol, event, was, is);
  if (step) return step;
  const logs = [viewModel.log(was), viewModel.log(is)] as const;
  if (logs[0] && logs[1]) {
    const { commit } = logs[1];
    if (leads && commit > logs[0].commit) {
      return `${is.id} commits ${entryRange(logs[0].commit + 1, commit)}`;
    }
    const stored = was.state === is.state ? undefined : logChange(is.id, logs[0], logs[1]);
    if (stored) return stored;
  }
  const answered = reply(protocol, event, is.id);
  if (answered) return answered;
  const [old, epoch] = [displays[0].epoch?.number, displays[1].epoch?.number];
  return old !== epoch ? `${is.id} moves to ${clock}` : undefined;
}

/** The headline of what happened, e.g. `S1 becomes leader of term 2`. */
export function titleOf(protocol: Protocol, event: RunEvent): string {
  const { action, message, before, after } = event;
  const id = action.kind === 'deliver' ? message?.to : 'node' in action ? action.node : undefined;
  const at = after.nodes.findIndex((node) => node.id === id);
  const [was, is] = [before.nodes[at], after.nodes[at]];
  const changed = was?.up && is?.up && action.kind !== 'given' ? change(protocol, event, was, is) : undefined;
  return changed ?? actionWords(protocol, event).title;
}
