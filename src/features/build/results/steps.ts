/** Describes the steps of a failing run: which handler ran, and what it changed, sent and logged. */
import { variablesOf } from '../../../api/handlers/kind.ts';
import type { Variables } from '../../../api/handlers/program.ts';
import type { Records } from '../../../api/handlers/types.ts';
import type { Run } from '../../../simulator/drivers/run.ts';
import type { RunEvent } from '../../../engine/event.ts';
import { sameContent } from '../../../engine/fingerprint.ts';
import { listInWords } from '../../../engine/words.ts';
import { type Message, type NodeId, nodeOf, type World } from '../../../engine/world.ts';
import { abridged, formatValue } from '../logic/format-value.ts';
import { contentsOf, verdictOf } from '../logic/message-display.ts';
import { ELECTION } from '../logic/raft/state.ts';
import { eventAt } from '../../../simulator/timeline/timeline.ts';
import { actionInWords } from '../../../views/narration/action.ts';
import { sentencesOf } from '../../../views/narration/narration.ts';

export interface Variable {
  /** A field, or a part of one: `matchIndex.S2`. */
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

export interface HandlerStep {
  /** The index of its moment. */
  readonly at: number;
  readonly says: string;
  /** Who sent the message, and what was answered: `from S2, answers yes`. */
  readonly exchange?: string | undefined;
  readonly node: NodeId | undefined;
  readonly handler: string | undefined;
  /** What the handler was called for, and what it did besides changing the state. */
  readonly calls: readonly (readonly [what: string, detail: string])[];
  readonly changes: readonly Variable[];
  readonly state: readonly Variable[];
  readonly output: readonly string[];
  /** A message or a timeout that changed no variable, or a tick that was only counted. */
  readonly isRoutine: boolean;
}

const partsOf = (value: unknown): ReadonlyMap<unknown, unknown> | undefined =>
  value instanceof Map
    ? value
    : typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Set)
      ? new Map(Object.entries(value))
      : undefined;

const hasChanged = ({ before, after }: Variable): boolean => before !== after;

/** The fields of two objects or maps, or none if they are something else. */
function variablesIn(prefix: string, before: unknown, after: unknown): readonly Variable[] {
  const [old, now] = [partsOf(before), partsOf(after)];
  if (!old || !now) return [];
  return [...new Set([...old.keys(), ...now.keys()])].map((key) => {
    const [was, is] = [old.get(key), now.get(key)];
    // A change in the middle of a long list must not be left out.
    const format =
      was !== is && abridged(was) === abridged(is) && !sameContent(was, is) ? formatValue : abridged;
    return { name: prefix + formatValue(key), before: format(was), after: format(is) };
  });
}

function sentIn({ before, after }: RunEvent): readonly Message[] {
  const earlier = new Set(before.inFlight.map(({ id }) => id));
  return after.inFlight.filter(({ id }) => !earlier.has(id));
}

function callsOf(event: RunEvent, id: NodeId): HandlerStep['calls'] {
  const { action, message, before, after } = event;
  const [was, is] = [nodeOf(before, id), nodeOf(after, id)];
  const receivers = new Map<string, readonly NodeId[]>();
  for (const { to, body } of sentIn(event)) {
    const text = `${body.type} { ${contentsOf(body)} }`;
    receivers.set(text, [...new Set([...(receivers.get(text) ?? []), to])].sort());
  }
  const set = Object.keys(is.timers).filter((name) => is.timers[name] !== was.timers[name]);
  const cleared = Object.keys(was.timers).filter(
    (name) => !(name in is.timers) && !(action.kind === 'fire' && action.timer === name),
  );
  const [old, now] = [(was.state as Records).$disk, (is.state as Records).$disk];
  const variables = variablesOf(is.state as Records);
  const persisted = Object.keys(now)
    .filter((name) => !sameContent(old[name], now[name]))
    .map((name) =>
      sameContent(now[name], variables[name]) ? name : `${name} (while it was ${abridged(now[name])})`,
    );
  const calls: HandlerStep['calls'] = [
    [`from ${message?.from}`, message ? `${message.body.type} { ${contentsOf(message.body)} }` : ''],
    ...[...receivers].map(([text, to]) => [`to ${listInWords(to)}`, text] as const),
    ['sets timer', set.join(', ')],
    ['clears timer', cleared.join(', ')],
    ['persists', persisted.join(', ')],
  ];
  return calls.filter(([, detail]) => detail !== '');
}

function exchangeIn(event: RunEvent): string | undefined {
  const { message } = event;
  if (!message) return undefined;
  const [reply, second] = sentIn(event);
  if (second || reply?.to !== message.from) return `from ${message.from}`;
  const verdict = verdictOf(reply.body);
  return `from ${message.from}, answers ${verdict === undefined ? `with ${reply.body.type}` : verdict ? 'yes' : 'no'}`;
}

/** The node's last crash before a moment. */
const crashBefore = ({ moments }: Run['branch'], index: number, node: NodeId): number =>
  moments.slice(0, index).findLastIndex(({ action }) => action?.kind === 'crash' && action.node === node);

const stateIn = (world: World, node: NodeId): Variables => variablesOf(nodeOf(world, node).state as Records);

/** Names the variables that a crash changed and that `onStart` did not bring back. */
function lossInWords({ before, after }: RunEvent, restarted: World, node: NodeId): string {
  const old = stateIn(before, node);
  const lost = Object.keys(old).filter((name) =>
    [after, restarted].every((world) => !sameContent(old[name], stateIn(world, node)[name])),
  );
  return `It has lost ${lost.length > 0 ? `its latest ${listInWords(lost)}` : 'nothing'}.`;
}

function stepOf({ protocol, branch }: Run, event: RunEvent, index: number): HandlerStep {
  const { action, fired, before, after, message } = event;
  const [firing] = fired;
  const node = firing?.node ?? ('node' in action ? action.node : undefined);
  // A restart is compared with the state before the crash, which shows what was not saved.
  const crash =
    action.kind === 'restart' ? eventAt(branch, crashBefore(branch, index, action.node)) : undefined;
  const loss = crash ? [lossInWords(crash, after, node!)] : [];
  const [old, now] = [crash?.before ?? before, after].map((world) => node && stateIn(world, node));
  const state = variablesIn('', old, now);
  // A single change inside a field is shown by itself.
  const changes = state.filter(hasChanged).map((field) => {
    const parts = variablesIn(`${field.name}.`, partsOf(old)?.get(field.name), partsOf(now)?.get(field.name));
    const [part, second] = parts.filter(hasChanged);
    return part && !second ? part : field;
  });
  const output = firing?.notes.map(({ because = '' }) => because) ?? [];
  const isHandled = firing !== undefined && firing.rule !== 'unhandled';
  const isTick =
    action.kind === 'fire' && action.timer === ELECTION && changes.length === 1 && sentIn(event).length === 0;
  const cause = isHandled && (message ?? action.kind === 'fire') ? [] : [actionInWords(protocol, event)];
  return {
    at: index,
    says: [...cause, ...(isHandled ? sentencesOf(protocol, event) : []), ...loss].join(' '),
    exchange: isHandled ? exchangeIn(event) : undefined,
    node,
    handler: isHandled ? firing.rule : undefined,
    calls: firing ? callsOf(event, firing.node) : [],
    changes,
    state,
    output,
    isRoutine:
      (message !== undefined || action.kind === 'fire') &&
      (changes.length === 0 || isTick) &&
      output.length === 0,
  };
}

export const stepsOf = (run: Run): readonly HandlerStep[] =>
  run.branch.moments.slice(1).map(({ index }) => stepOf(run, eventAt(run.branch, index)!, index));
